import type { FilePages } from '@moldau/core';
import type { Outlet } from '@moldau/server';

interface Wire {
  /** Takes ownership of the buffer. Returns false if the sender should wait, because too many bytes are unread. */
  send(bytes: Uint8Array): boolean;
  cancel(reason: string): void;
}

/**
 * Stands in for a socket with `sendfile`. While the wire is full, it takes no file pages, and what it was given counts as
 * not yet written.
 */
export class SimulatedOutlet implements Outlet {
  isIdle = true;
  readonly #wire: Wire;
  readonly #unwritten: (() => void)[] = [];

  constructor(wire: Wire) {
    this.#wire = wire;
  }

  write(buffers: readonly Uint8Array[]): boolean {
    for (const bytes of buffers) this.#send(bytes);
    return this.isIdle;
  }

  writeThen(bytes: Uint8Array, written: () => void): void {
    if (bytes.length > 0) this.#send(Buffer.from(bytes));
    if (this.isIdle) written();
    else this.#unwritten.push(written);
  }

  sendPages(pages: FilePages, position: number, length: number): number | undefined {
    if (!this.isIdle) return 0;
    const bytes = Buffer.allocUnsafe(length);
    if (pages.read(bytes, position) < length) return undefined;
    this.#send(bytes);
    return length;
  }

  /** Call this when the wire has drained. Returns false if the waiting writers have filled it again. */
  drained(): boolean {
    this.isIdle = true;
    for (const written of this.#unwritten.splice(0)) written();
    return this.isIdle;
  }

  /** Resumes at once. Simulated sending takes no CPU time, so there is no need to yield. */
  yieldThen(resume: () => void): void {
    resume();
  }

  break(reason: string): void {
    this.#wire.cancel(reason);
  }

  #send(bytes: Uint8Array): void {
    if (!this.#wire.send(bytes)) this.isIdle = false;
  }
}
