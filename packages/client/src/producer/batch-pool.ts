import type { Instant } from '@moldau/core';
import type { BatchMemory } from '@moldau/records';

/** Sizes double from here. They lie an eighth above the powers of two: a full batch may be a little larger than was counted. */
const POOLED_BYTES_MIN = 4608;
const POOLED_BYTES_MAX = 1024 * POOLED_BYTES_MIN;
/** What nobody has asked for so long is left to the collector. */
const IDLE_MS = 1000;

/**
 * The memory of acknowledged batches, for the next ones. V8 counts the bytes of new buffers, and marks its whole heap
 * whenever they add up to some dozen megabytes.
 */
export class BatchPool implements BatchMemory {
  readonly #bytesMax: number;
  /** By their size. */
  readonly #free = new Map<number, Buffer[]>();
  #bytes = 0;
  #wasUsed = false;
  #reviewAt = 0 as Instant;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Of the memory that waits to be used again. */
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

  /** Lets go of all when nobody needs it. Answers when to look again; undefined while it has nothing. */
  review(now: Instant): Instant | undefined {
    if (now >= this.#reviewAt) {
      if (!this.#wasUsed) {
        this.#free.clear();
        this.#bytes = 0;
      }
      this.#wasUsed = false;
      this.#reviewAt = (now + IDLE_MS) as Instant;
    }
    return this.#bytes > 0 ? this.#reviewAt : undefined;
  }
}

function isPooled(bytes: number): boolean {
  return bytes >= POOLED_BYTES_MIN && bytes <= POOLED_BYTES_MAX;
}
