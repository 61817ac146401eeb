import type { FrameMemory, Hold } from '@moldau/core';

const SLAB_BYTES = 64 * 1024;
/** Batches are copied if their underlying buffer is at least this many times their size. */
const WASTE_MAX = 4;

/** Batches as the cache stores them. `hold` is set if they are in a pooled buffer (a frame), and prevents its reuse. */
export interface KeptBatches {
  readonly bytes: Buffer;
  readonly hold?: Hold | undefined;
}

/**
 * Decides where cached batches are stored, and counts their memory. Small batches are copied into shared slabs, whose
 * batches are all evicted at about the same time. Left in Node's buffer pool, a 100-byte batch could retain 64 KiB that
 * the cache does not count. A pooled frame is counted once, at its full size.
 */
export class CacheMemory {
  readonly #frames: FrameMemory | undefined;
  /** The number of cached chunks in each frame. */
  readonly #chunksIn = new Map<ArrayBufferLike, number>();
  #slab: Buffer = Buffer.alloc(0);
  #used = 0;

  constructor(frames?: FrameMemory) {
    this.#frames = frames;
  }

  /**
   * Returns the batches, or a copy if they would retain a much larger buffer. Batches in a pooled frame are not copied,
   * because the rest of the frame is mostly batches of other partitions, unless the cache `isOverfull`.
   */
  keep(batches: Buffer, isOverfull = false): KeptBatches {
    const wastes = batches.buffer.byteLength >= WASTE_MAX * batches.length;
    const hold = wastes && isOverfull ? undefined : this.#frames?.hold(batches);
    return { bytes: wastes && hold === undefined ? this.#copy(batches) : batches, hold };
  }

  /** Takes another reference to the frame for a reader, which may still need the batches after their eviction. */
  lend({ bytes, hold }: KeptBatches): Hold | undefined {
    return hold && this.#frames!.hold(bytes);
  }

  /** Accounts for batches that enter the cache. Returns the number of bytes that this adds. */
  enter({ bytes, hold }: KeptBatches): number {
    if (hold === undefined) return bytes.length;
    const others = this.#chunksIn.get(bytes.buffer) ?? 0;
    this.#chunksIn.set(bytes.buffer, others + 1);
    return others === 0 ? bytes.buffer.byteLength : 0;
  }

  /** Accounts for batches that leave the cache. Returns the number of bytes that this frees. */
  leave({ bytes, hold }: KeptBatches): number {
    if (hold === undefined) return bytes.length;
    const others = this.#chunksIn.get(bytes.buffer)! - 1;
    if (others > 0) this.#chunksIn.set(bytes.buffer, others);
    else this.#chunksIn.delete(bytes.buffer);
    return others === 0 ? bytes.buffer.byteLength : 0;
  }

  #copy(batches: Buffer): Buffer {
    if (this.#used + batches.length > this.#slab.length) {
      this.#slab = Buffer.allocUnsafeSlow(Math.max(SLAB_BYTES, batches.length));
      this.#used = 0;
    }
    const copy = this.#slab.subarray(this.#used, this.#used + batches.length);
    this.#used += batches.copy(copy);
    return copy;
  }
}
