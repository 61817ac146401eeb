import type { MessageStream, StreamEnd, StreamHandler } from '@moldau/core';
import { CREDIT_BYTES } from '../stream-limits.ts';
import { bytesLength } from '../wire.ts';
import type { LaneOptions } from './lane.ts';

/** A stream whose underlying stream is not open yet. It buffers calls until `become`, and then delegates. */
export class PendingStream implements MessageStream {
  readonly #abandon: () => void;
  readonly #options: LaneOptions;
  readonly #queue: (readonly Uint8Array[])[] = [];
  #queuedBytes = 0;
  #hasEnded = false;
  #isPaused = false;
  #handler: StreamHandler | undefined;
  #stream: MessageStream | undefined;
  #end: StreamEnd | undefined;
  #onFirstMessage: (() => void) | undefined;

  /** `abandon` is called if the stream is canceled before `become`. The owner must then call `close`. */
  constructor(abandon: () => void, options: LaneOptions) {
    this.#abandon = abandon;
    this.#options = options;
  }

  become(stream: MessageStream, onFirstMessage?: () => void): void {
    this.#stream = stream;
    this.#onFirstMessage = onFirstMessage;
    if (this.#handler) stream.receive(this.#observed(this.#handler));
    if (this.#isPaused) stream.pause();
    let hasCredit = true;
    for (const parts of this.#queue.splice(0)) hasCredit = this.sendParts(parts);
    if (this.#hasEnded) stream.end();
    if (hasCredit && this.#queuedBytes >= CREDIT_BYTES) this.#handler?.drained?.();
  }

  /** Ends the stream because no underlying stream could be opened. */
  close(end: StreamEnd): void {
    this.#end = end;
    this.#queue.length = 0;
    this.#handler?.closed(end);
  }

  receive(handler: StreamHandler): void {
    const { clock, timers } = this.#options;
    const end = this.#end;
    if (end) timers.at(clock.now(), () => handler.closed(end));
    else if (this.#stream) this.#stream.receive(this.#observed(handler));
    else this.#handler = handler;
  }

  send(bytes: Uint8Array): boolean {
    return this.#stream?.send(bytes) ?? this.#enqueue([bytes]);
  }

  sendParts(parts: readonly Uint8Array[]): boolean {
    const stream = this.#stream;
    if (stream === undefined) return this.#enqueue(parts);
    return stream.sendParts?.(parts) ?? stream.send(parts.length === 1 ? parts[0]! : Buffer.concat(parts));
  }

  end(): void {
    this.#hasEnded = true;
    this.#stream?.end();
  }

  cancel(reason?: string): void {
    if (this.#stream) this.#stream.cancel(reason);
    else this.#abandon();
  }

  pause(): void {
    this.#isPaused = true;
    this.#stream?.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#stream?.resume();
  }

  #observed(handler: StreamHandler): StreamHandler {
    if (this.#onFirstMessage === undefined) return handler;
    return {
      message: (...received) => {
        this.#onFirstMessage?.();
        this.#onFirstMessage = undefined;
        handler.message(...received);
      },
      ended: () => handler.ended?.(),
      drained: () => handler.drained?.(),
      closed: (end) => handler.closed(end),
    };
  }

  #enqueue(parts: readonly Uint8Array[]): boolean {
    if (this.#end || this.#hasEnded) return true;
    this.#queue.push(parts);
    this.#queuedBytes += bytesLength(parts);
    return this.#queuedBytes < CREDIT_BYTES;
  }
}
