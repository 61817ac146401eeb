import type { Socket } from 'node:net';
import type { Libc } from '../native/libc.ts';
import { descriptorOf } from './descriptor.ts';

const SOL_SOCKET = 1;
const SO_RCVBUF = 8;
/** Exists from Linux 5.14 on. An older kernel rejects it, and may widen the window again. */
const SO_BUF_LOCK = 72;
const SOCK_RCVBUF_LOCK = 2;
const IPPROTO_TCP = 6;
const TCP_WINDOW_CLAMP = 10;
const WINDOW_BYTES_MAX = 2 ** 30;
/** A locked buffer cannot grow for the overhead of its packets. Without this headroom the kernel would drop some. */
const BUFFER_PER_WINDOW = 3;
/** The default `net.core.rmem_max` permits this size. */
const BUFFER_BYTES_MIN = 384 * 1024;

/**
 * Limits the TCP window that the socket advertises, or with `undefined` lets the kernel tune it again. A smaller
 * SO_RCVBUF would instead drop the bytes that the client was already allowed to send, and cost it retransmission timeouts.
 */
export function limitReceiveWindow(libc: Libc, socket: Socket, bytes: number | undefined): void {
  const descriptor = descriptorOf(socket);
  if (descriptor < 0) return;
  const set = (level: number, option: number, value: number) =>
    libc.setsockopt(descriptor, level, option, Int32Array.of(value), Int32Array.BYTES_PER_ELEMENT);
  if (bytes === undefined) {
    set(SOL_SOCKET, SO_BUF_LOCK, 0);
    set(IPPROTO_TCP, TCP_WINDOW_CLAMP, WINDOW_BYTES_MAX);
    return;
  }
  // Autotuning overwrites the clamp of a buffer that is not locked.
  set(SOL_SOCKET, SO_BUF_LOCK, SOCK_RCVBUF_LOCK);
  const bufferBytes = new Int32Array(1);
  libc.getsockopt(descriptor, SOL_SOCKET, SO_RCVBUF, bufferBytes, Int32Array.of(bufferBytes.byteLength));
  if (bufferBytes[0]! < BUFFER_BYTES_MIN) set(SOL_SOCKET, SO_RCVBUF, BUFFER_BYTES_MIN / 2); // The kernel doubles it.
  const fittingBytes = Math.floor(Math.max(bufferBytes[0]!, BUFFER_BYTES_MIN) / BUFFER_PER_WINDOW);
  set(IPPROTO_TCP, TCP_WINDOW_CLAMP, Math.min(bytes, fittingBytes));
}
