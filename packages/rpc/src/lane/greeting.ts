import type { ByteReceiver } from '@moldau/core';

export interface GreetingHandler {
  /** Answers who takes all that follows; nobody, when the connection is being closed. */
  greeted(greeting: Buffer): ByteReceiver | undefined;
  /** The connection has closed, and nobody had taken it. */
  closed(): void;
}

/** Reads the first bytes of a connection, and no byte more. */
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
