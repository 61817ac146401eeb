import type { ByteReceiver } from '@moldau/core';

export interface GreetingHandler {
  /** Returns the receiver of all further bytes, or undefined if the connection is being closed. */
  greeted(greeting: Buffer): ByteReceiver | undefined;
  /** The connection closed before a receiver took it over. */
  closed(): void;
}

/**
 * Reads exactly the handshake bytes at the start of a lane (a dedicated TCP connection for one stream), and then hands
 * over to another receiver.
 */
export class Greeting implements ByteReceiver {
  readonly #bytes: Buffer;
  readonly #handler: GreetingHandler;
  #length = 0;
  #next: ByteReceiver | undefined;

  constructor(length: number, handler: GreetingHandler) {
    this.#bytes = Buffer.alloc(length);
    this.#handler = handler;
  }

  get room(): Buffer {
    return this.#next?.room ?? this.#bytes.subarray(this.#isWhole ? 0 : this.#length);
  }

  arrived(bytes: number): void {
    if (this.#isWhole) return this.#next?.arrived(bytes);
    this.#length += bytes;
    if (this.#isWhole) this.#next = this.#handler.greeted(this.#bytes);
  }

  drained(): void {
    this.#next?.drained();
  }

  closed(): void {
    (this.#next ?? this.#handler).closed();
  }

  get #isWhole(): boolean {
    return this.#length === this.#bytes.length;
  }
}
