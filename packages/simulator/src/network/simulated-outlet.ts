import type { FilePages } from '@moldau/core';
import type { Outlet } from '@moldau/server';

interface Wire {
  /** Takes ownership of the buffer. Returns false if the sender should wait, because too many bytes are unread. */
  send(bytes: Uint8Array): boolean;
  cancel(reason: string): void;
}

/**
 * Stands in for a socket with `sendfile`. The simulated network accepts any amount, so file pages are read immediately.
 */
export class SimulatedOutlet implements Outlet {
  readonly isIdle = true;
  readonly #wire: Wire;

  constructor(wire: Wire) {
    this.#wire = wire;
  }

  write(buffers: readonly Uint8Array[]): boolean {
    return buffers.map((bytes) => this.#wire.send(bytes)).every((hasRoom) => hasRoom);
  }

  writeThen(bytes: Uint8Array, left: () => void): void {
    this.#wire.send(Buffer.from(bytes));
    left();
  }

  sendPages(pages: FilePages, position: number, length: number): number | undefined {
    const bytes = Buffer.allocUnsafe(length);
    if (pages.read(bytes, position) < length) return undefined;
    this.#wire.send(bytes);
    return length;
  }

  /** Resumes at once. Simulated sending takes no time, so there is no need to yield. */
  yieldThen(resume: () => void): void {
    resume();
  }

  break(reason: string): void {
    this.#wire.cancel(reason);
  }
}
