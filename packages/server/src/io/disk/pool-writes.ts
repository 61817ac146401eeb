import { SMALL_BYTES } from './loop-writes.ts';

const MiB = 1024 * 1024;

/** Starts writes in the order of their arrival, while few of them or few bytes are running. */
class WriteQueue {
  readonly #callsMin: number;
  readonly #bytesMax: number;
  readonly #waiting = new Set<{ readonly bytes: number; readonly start: (ended: () => void) => void }>();
  #calls = 0;
  #bytes = 0;

  /** `callsMin` writes may run whatever their size. */
  constructor(callsMin: number, bytesMax: number) {
    this.#callsMin = callsMin;
    this.#bytesMax = bytesMax;
  }

  get hasWaiting(): boolean {
    return this.#waiting.size > 0;
  }

  add(bytes: number, start: (ended: () => void) => void): void {
    this.#waiting.add({ bytes, start });
    this.#startWhatFits();
  }

  #startWhatFits(): void {
    for (const write of this.#waiting) {
      const { bytes, start } = write;
      if (this.#calls >= this.#callsMin && this.#bytes + bytes > this.#bytesMax) return;
      this.#waiting.delete(write);
      this.#calls++;
      this.#bytes += bytes;
      start(() => {
        this.#calls--;
        this.#bytes -= bytes;
        this.#startWhatFits();
      });
    }
  }
}

/**
 * Limits the writes that the thread pool has been given. Its queue has no priorities, so on a slow disk the metadata log,
 * the state store and all reads would wait there for every earlier write. Small writes do not wait for large ones.
 */
export class PoolWrites {
  readonly #small = new WriteQueue(1, MiB);
  readonly #large = new WriteQueue(3, 4 * MiB);

  /** Whether writes arrive faster than the thread pool completes them. */
  get isBehind(): boolean {
    return this.#large.hasWaiting || this.#small.hasWaiting;
  }

  /** `start` must call `ended` when the write has completed or failed. */
  add(bytes: number, start: (ended: () => void) => void): void {
    (bytes <= SMALL_BYTES ? this.#small : this.#large).add(bytes, start);
  }
}
