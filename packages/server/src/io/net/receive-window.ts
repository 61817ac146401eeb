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
/** Three times the kernel's initial buffer, and within the default `net.core.rmem_max`. */
const RESTART_BUFFER_BYTES = 384 * 1024;

/**
 * Stops the growth of the socket's receive buffer and limits its TCP window, or with `undefined` lets the kernel tune both
 * again. A smaller SO_RCVBUF would instead drop bytes that the client was already allowed to send.
 */
export function limitReceiveWindow(libc: Libc, socket: Socket, bytes: number | undefined): void {
  const descriptor = descriptorOf(socket);
  if (descriptor < 0) return;
  const set = (level: number, option: number, value: number) =>
    libc.setsockopt(descriptor, level, option, Int32Array.of(value), Int32Array.BYTES_PER_ELEMENT);
  if (bytes !== undefined) set(SOL_SOCKET, SO_BUF_LOCK, SOCK_RCVBUF_LOCK);
  else if (set(SOL_SOCKET, SO_BUF_LOCK, 0) === 0 && bufferBytes(libc, descriptor) < RESTART_BUFFER_BYTES) {
    // Autotuning resumes only when a round trip brings more than any before it, which needs a larger buffer.
    set(SOL_SOCKET, SO_RCVBUF, RESTART_BUFFER_BYTES / 2); // The kernel doubles the value, and locks the buffer.
    set(SOL_SOCKET, SO_BUF_LOCK, 0);
  }
  set(IPPROTO_TCP, TCP_WINDOW_CLAMP, bytes ?? WINDOW_BYTES_MAX);
}

function bufferBytes(libc: Libc, descriptor: number): number {
  const value = new Int32Array(1);
  libc.getsockopt(descriptor, SOL_SOCKET, SO_RCVBUF, value, Int32Array.of(value.byteLength));
  return value[0]!;
}
