import type { FrameMemory, Hold } from '@moldau/core';

const SLAB_BYTES = 64 * 1024;
/** What is cached may hold so many times its own size. */
const WASTE_MAX = 4;

/** Batches where they stay; `hold` comes with frame memory. */
export interface KeptBatches {
  readonly bytes: Buffer;
  readonly hold?: Hold | undefined;
}

/**
 * Where one cache has its batches. Small ones share memory with each other and leave together. In Node's own pool a batch of
 * 100 bytes would hold 64 KiB of what is long over, which the cache does not count. A frame it counts whole, and once.
 */
export class CacheMemory {
  readonly #frames: FrameMemory | undefined;
  /** How many chunks of the cache lie in each frame. */
  readonly #chunksIn = new Map<ArrayBufferLike, number>();
  #slab: Buffer = Buffer.alloc(0);
  #used = 0;

  constructor(frames?: FrameMemory) {
    this.#frames = frames;
  }

  /**
   * The batches themselves, or a copy if they would keep much else in memory, as the buffer they were received in. The rest of a
   * frame is mostly batches of other partitions, so there they stay, unless the cache `isOverfull` and cannot make room for it.
   */
  keep(batches: Buffer, isOverfull = false): KeptBatches {
    const wastes = batches.buffer.byteLength >= WASTE_MAX * batches.length;
    const hold = wastes && isOverfull ? undefined : this.#frames?.hold(batches);
    return { bytes: wastes && hold === undefined ? this.#copy(batches) : batches, hold };
  }

  /** For a reader of these batches, who may need them for longer than the cache has them. */
  lend({ bytes, hold }: KeptBatches): Hold | undefined {
    return hold && this.#frames!.hold(bytes);
  }

  /** They come into the cache. Answers how much more memory it holds for that. */
  enter({ bytes, hold }: KeptBatches): number {
    if (hold === undefined) return bytes.length;
    const others = this.#chunksIn.get(bytes.buffer) ?? 0;
    this.#chunksIn.set(bytes.buffer, others + 1);
    return others === 0 ? bytes.buffer.byteLength : 0;
  }

  /** They leave it. Answers how much less it holds. */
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
