/** A write up to this size is faster than the round trip through the thread pool. */
export const SMALL_BYTES = 64 * 1024;
/** Up to this size a write costs less CPU time on the event loop, whose CPU cache still holds the bytes. */
const LARGE_BYTES = 2 * 1024 * 1024;
/** An event loop that has not been idle for this long is the node's bottleneck, so large writes go to other cores. */
const BUSY_MS = 50;
/**
 * A longer write counts as slow. When a disk cannot keep up, the kernel blocks the writer, and with it the whole node.
 */
const SLOW_MS = 5;
/** Slow writes may take this share of the event loop's time. Beyond it, all writes use the thread pool. */
const SLOW_SHARE = 0.02;
/** The burst allowance. On a busy machine a write is sometimes slow only because it waits for a CPU. */
const SLOW_BURST_MS = 20;
/** On a slow disk, hundreds of writes that are each too short to count as slow could add up to seconds. */
const ITERATION_MS_MAX = 50;

/**
 * Decides which writes run synchronously on the event loop. All files share one instance, because they share a disk.
 */
export class LoopWrites {
  readonly #idleMs: () => number;
  /**
   * Each slow write moves this time ahead by its duration divided by SLOW_SHARE. While it is too far in the future, no
   * write runs on the event loop.
   */
  #withinShareAt = 0;
  /** The duration of the writes in this event-loop iteration. */
  #iterationMs = 0;
  #seenIdleMs = 0;
  #idleAt = 0;

  /** `idleMs` returns the total time for which the event loop has been idle. */
  constructor(idleMs: () => number) {
    this.#idleMs = idleMs;
  }

  takes(bytes: number, now: number): boolean {
    if ((this.#withinShareAt - now) * SLOW_SHARE > SLOW_BURST_MS || bytes > LARGE_BYTES) return false;
    return this.#iterationMs < ITERATION_MS_MAX && (bytes <= SMALL_BYTES || this.#hasTime(now));
  }

  /** Records the duration of a synchronous write. */
  wrote(start: number, end: number): void {
    this.#iterationMs += end - start;
    if (end - start > SLOW_MS) this.#withinShareAt = Math.max(this.#withinShareAt, end) + (end - start) / SLOW_SHARE;
  }

  iterationEnded(): void {
    this.#iterationMs = 0;
  }

  #hasTime(now: number): boolean {
    const idleMs = this.#idleMs();
    if (idleMs > this.#seenIdleMs) this.#idleAt = now;
    this.#seenIdleMs = idleMs;
    return now - this.#idleAt < BUSY_MS;
  }
}
