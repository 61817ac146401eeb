import type { MessageStream, StreamHandler } from '@moldau/core';

/** A stream that fails as `unreachable` without an attempt to connect. */
export class ClosedStream implements MessageStream {
  readonly #reason: string;

  constructor(reason: string) {
    this.#reason = reason;
  }

  receive(handler: StreamHandler): void {
    setImmediate(() => handler.closed({ kind: 'unreachable', message: this.#reason }));
  }

  send(): boolean {
    return true;
  }

  end(): void {}
  cancel(): void {}
  pause(): void {}
  resume(): void {}
}
