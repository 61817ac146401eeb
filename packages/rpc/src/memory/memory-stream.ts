import type { Clock, MessageStream, StreamEnd, StreamHandler, Timers } from '@moldau/core';
import { CREDIT_BYTES } from '../stream-limits.ts';

export interface MemoryTime {
  readonly clock: Clock;
  readonly timers: Timers;
}

/** One end of a stream whose other end is in the same process. */
export class MemoryStream implements MessageStream {
  readonly #time: MemoryTime;
  readonly #isServer: boolean;
  /** The owner's open streams. This stream is among them until its handler has received `closed`. */
  readonly #open: Set<MemoryStream>;
  #peer: MemoryStream = this;
  #handler: StreamHandler | undefined;
  /** The messages from the peer that have not been delivered yet. */
  #inbox: (Buffer | 'ended')[] = [];
  #inboxBytes = 0;
  #wantsCredit = false;
  #isPaused = false;
  #isScheduled = false;
  #hasEnded = false;
  /** How the stream ended. The handler receives it once the inbox is empty. */
  #end: StreamEnd | undefined;

  /** If `client` is given, this is the server end of that stream. */
  constructor(time: MemoryTime, open: Set<MemoryStream>, client?: MemoryStream) {
    this.#time = time;
    this.#isServer = client !== undefined;
    this.#open = open.add(this);
    if (client === undefined) return;
    this.#peer = client;
    client.#peer = this;
  }

  receive(handler: StreamHandler): void {
    this.#handler = handler;
    this.#wake();
  }

  send(bytes: Uint8Array): boolean {
    const peer = this.#peer;
    if (this.#hasEnded || this.#end || peer.#end) return true;
    peer.#inbox.push(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
    peer.#inboxBytes += bytes.length;
    peer.#wake();
    this.#wantsCredit = peer.#inboxBytes >= CREDIT_BYTES;
    return !this.#wantsCredit;
  }

  end(): void {
    if (this.#hasEnded || this.#end) return;
    this.#hasEnded = true;
    const peer = this.#peer;
    if (this.#isServer) {
      this.#drop({ kind: 'ok' });
      peer.#end ??= { kind: 'ok' };
    } else if (!peer.#end) peer.#inbox.push('ended');
    peer.#wake();
  }

  cancel(reason?: string): void {
    const isExplained = this.#isServer && reason !== undefined;
    this.break({ kind: 'cancelled' }, isExplained ? { kind: 'failed', message: reason } : { kind: 'cancelled' });
  }

  /** Breaks the stream and drops undelivered messages. A side that has already ended keeps its result. */
  break(end: StreamEnd, peerEnd: StreamEnd = end): void {
    const isOver = this.#end !== undefined;
    this.#drop(end);
    if (!isOver) this.#peer.#drop(peerEnd);
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#wake();
  }

  #drop(end: StreamEnd): void {
    if (this.#end === undefined || this.#inbox.length > 0) this.#end = end;
    this.#inbox = [];
    this.#wake();
  }

  #wake(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    const { clock, timers } = this.#time;
    timers.at(clock.now(), () => {
      this.#isScheduled = false;
      this.#deliver();
    });
  }

  #deliver(): void {
    const handler = this.#handler;
    if (handler === undefined) return;
    while (!this.#isPaused && this.#inbox.length > 0) {
      const next = this.#inbox.shift()!;
      if (next === 'ended') handler.ended?.();
      else {
        this.#inboxBytes -= next.length;
        handler.message(next);
      }
    }
    if (this.#peer.#wantsCredit && this.#inboxBytes < CREDIT_BYTES) this.#peer.#wake();
    if (this.#end !== undefined) {
      if (this.#inbox.length > 0) return;
      this.#handler = undefined;
      this.#open.delete(this);
      handler.closed(this.#end);
    } else if (this.#wantsCredit && this.#peer.#inboxBytes < CREDIT_BYTES) {
      this.#wantsCredit = false;
      handler.drained?.();
    }
  }
}
