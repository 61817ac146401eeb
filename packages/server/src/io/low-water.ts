import type { Socket } from 'node:net';
import { descriptorOf } from './descriptor.ts';
import { libc } from './libc.ts';

const SOL_SOCKET = 1;
const SO_RCVLOWAT = 18;
/** TLS holds back what has come of a record until it is whole: 16 KiB, and 2 KiB around them. */
const HELD_BACK_BYTES = 18 * 1024;
const MARK_MAX = 256 * 1024;
/** A lower mark saves less than it costs to set. */
const MARK_MIN = 64 * 1024;
const value = new Int32Array(1);

/**
 * Tells Linux not to wake the node before so many bytes have come over a TLS connection. Clients send each record of 16 KiB by
 * itself, and each would cost both sides a wake-up. No request waits for it: the mark is never above what its frame still lacks.
 */
export class LowWater {
  readonly #socket: Socket;
  #mark = 1;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** After each read: so many bytes of plain text have to come before anything can be done. */
  lacks(bytes: number): void {
    const mark = markFor(bytes);
    if (mark === this.#mark) return;
    this.#mark = mark;
    const descriptor = descriptorOf(this.#socket);
    value[0] = mark;
    if (descriptor >= 0) libc()?.setsockopt(descriptor, SOL_SOCKET, SO_RCVLOWAT, value, value.byteLength);
  }
}

/** A power of two, so that it changes a few times for a frame. */
export function markFor(lacking: number): number {
  const certain = Math.min(lacking - HELD_BACK_BYTES, MARK_MAX);
  return certain < MARK_MIN ? 1 : 2 ** (31 - Math.clz32(certain));
}
