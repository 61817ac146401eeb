import type { FrameMemory, Hold } from '@moldau/core';

const SLAB_BYTES = 64 * 1024;
/** Batches are copied if their underlying buffer is at least this many times their size. */
const WASTE_MAX = 4;
/** A smaller batch costs less to copy than to track in its frame. */
const SMALL_BATCH_BYTES = 2048;

/** The memory of cached batches. `hold` is set if it is part of a pooled buffer (a frame), and prevents its reuse. */
export interface KeptMemory {
  readonly memory: Buffer;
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
   * Returns the batches where they are, or undefined if they must be copied because they would retain a much larger
   * buffer. The rest of a pooled frame is mostly batches of other partitions, so batches stay in it unless they are
   * small or the cache `isOverfull`.
   */
  keep(batches: Buffer, isOverfull = false): KeptMemory | undefined {
    const wastes = batches.buffer.byteLength >= WASTE_MAX * batches.length;
    if (wastes && (isOverfull || batches.length < SMALL_BATCH_BYTES)) return undefined;
    const hold = this.#frames?.hold(batches);
    return wastes && hold === undefined ? undefined : { memory: batches, hold };
  }

  /** Returns memory for copies: `bytes` of it, or the rest of the current slab if that has at least `bytesMin`. */
  allocate(bytesMin: number, bytes: number): Buffer {
    if (this.#used + bytesMin > this.#slab.length) {
      this.#slab = Buffer.allocUnsafeSlow(Math.max(SLAB_BYTES, bytes));
      this.#used = 0;
    }
    const block = this.#slab.subarray(this.#used, this.#used + bytes);
    this.#used += block.length;
    return block;
  }

  /** Takes another reference to the frame for a reader, which may still need the batches after their eviction. */
  lend({ memory, hold }: KeptMemory): Hold | undefined {
    return hold && this.#frames!.hold(memory);
  }

  /** Accounts for memory that enters the cache. Returns the number of bytes that this adds. */
  enter({ memory, hold }: KeptMemory): number {
    if (hold === undefined) return memory.length;
    const { buffer } = memory;
    const others = this.#chunksIn.get(buffer) ?? 0;
    this.#chunksIn.set(buffer, others + 1);
    return others === 0 ? buffer.byteLength : 0;
  }

  /** Accounts for memory that leaves the cache. Returns the number of bytes that this frees. */
  leave({ memory, hold }: KeptMemory): number {
    if (hold === undefined) return memory.length;
    const { buffer } = memory;
    const others = this.#chunksIn.get(buffer)! - 1;
    if (others > 0) this.#chunksIn.set(buffer, others);
    else this.#chunksIn.delete(buffer);
    return others === 0 ? buffer.byteLength : 0;
  }
}
