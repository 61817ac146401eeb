import { type Instant, instantAfter } from '@moldau/core';
import type { BatchMemory } from '@moldau/records';

/**
 * The smallest pooled buffer size; each further size is twice the previous one. Each is an eighth above a power of two,
 * so that a batch that slightly exceeds such a `batch.size` still fits.
 */
const POOLED_BYTES_MIN = 4608;
const POOLED_BYTES_MAX = 1024 * POOLED_BYTES_MIN;
/** A pool that is unused for this long releases its buffers to the garbage collector. */
const IDLE_MS = 1000;

/**
 * Reuses the buffers of acknowledged batches. Allocating new ones is expensive, because V8 starts a full garbage
 * collection after every few dozen megabytes of them.
 */
export class BatchPool implements BatchMemory {
  readonly #bytesMax: number;
  /** Free buffers by size. */
  readonly #free = new Map<number, Buffer[]>();
  #bytes = 0;
  #wasUsed = false;
  #reviewAt = 0 as Instant;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** The total size of the free buffers. */
  get bytes(): number {
    return this.#bytes;
  }

  take(bytes: number): Buffer {
    if (!isPooled(bytes)) return Buffer.allocUnsafe(bytes);
    this.#wasUsed = true;
    let size = POOLED_BYTES_MIN;
    while (size < bytes) size *= 2;
    const memory = this.#free.get(size)?.pop();
    if (memory === undefined) return Buffer.allocUnsafeSlow(size);
    this.#bytes -= size;
    return memory;
  }

  giveBack(memory: Buffer): void {
    const size = memory.length;
    if (!isPooled(size) || this.#bytes + size > this.#bytesMax) return;
    if (!this.#free.has(size)) this.#free.set(size, []);
    this.#free.get(size)!.push(memory);
    this.#bytes += size;
  }

  clear(): void {
    this.#free.clear();
    this.#bytes = 0;
  }

  /** Releases all buffers if the pool is idle. Returns when to check again, or undefined if the pool is empty. */
  review(now: Instant): Instant | undefined {
    if (now >= this.#reviewAt) {
      if (!this.#wasUsed) this.clear();
      this.#wasUsed = false;
      this.#reviewAt = instantAfter(now, IDLE_MS);
    }
    return this.#bytes > 0 ? this.#reviewAt : undefined;
  }
}

function isPooled(bytes: number): boolean {
  return bytes >= POOLED_BYTES_MIN && bytes <= POOLED_BYTES_MAX;
}
