/** A write of at most so much takes less time than to hand it to the thread pool and to hear of its end. */
const SMALL_BYTES = 64 * 1024;
/** Up to here a write costs less processor time on the loop, whose cache still has the bytes. */
const LARGE_BYTES = 2 * 1024 * 1024;
/** A loop that has not waited for so long is what limits the node: other cores should take what they can. */
const BUSY_MS = 50;
/** A disk that cannot keep up makes the kernel hold up who writes, and with it the whole node. */
const SLOW_MS = 5;
/** Slow writes may take this share of the loop's time. Beyond it all go through the pool. */
const SLOW_SHARE = 0.02;
/** And so much at once: on a full machine a write is slow now and then because it waits for a processor. */
const SLOW_BURST_MS = 20;

/** Decides which writes the event loop does itself. One serves all files, for they share a disk. */
export class LoopWrites {
  readonly #idleMs: () => number;
  /** When the slow writes so far will have been no more than their share. */
  #evenAt = 0;
  #seenIdleMs = 0;
  #idleAt = 0;

  /** `idleMs`: how long the loop has waited for events, since its start. */
  constructor(idleMs: () => number) {
    this.#idleMs = idleMs;
  }

  takes(bytes: number, now: number): boolean {
    if ((this.#evenAt - now) * SLOW_SHARE > SLOW_BURST_MS || bytes > LARGE_BYTES) return false;
    return bytes <= SMALL_BYTES || this.#hasTime(now);
  }

  /** One that it took has ended. */
  wrote(start: number, end: number): void {
    if (end - start > SLOW_MS) this.#evenAt = Math.max(this.#evenAt, end) + (end - start) / SLOW_SHARE;
  }

  #hasTime(now: number): boolean {
    const idleMs = this.#idleMs();
    if (idleMs > this.#seenIdleMs) this.#idleAt = now;
    this.#seenIdleMs = idleMs;
    return now - this.#idleAt < BUSY_MS;
  }
}
