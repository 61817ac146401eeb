import { invariant } from './invariant.ts';
import type { Clock, Frame, FrameMemory, Hold, Metrics, Timer, Timers } from './ports.ts';
import { runAfter } from './time.ts';

export interface FramePoolOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly metrics: Metrics;
  /** Smaller frames are not pooled, because they are cheap for the garbage collector. */
  readonly frameBytesMin?: number;
  /** Released memory beyond this is left to the garbage collector. */
  readonly freeBytesMax?: number;
  /**
   * Overwrites released memory immediately, so that a use after release fails a checksum. For tests and the simulator.
   */
  readonly poisons?: boolean;
}

const FRAME_BYTES_MIN = 8 * 1024;
const FRAME_BYTES_MAX = 8 * 1024 * 1024;
/**
 * The limit for all incomplete frames together. It bounds the memory that clients can reserve by announcing frames that
 * they never send.
 */
const UNFINISHED_BYTES_MAX = 64 * 1024 * 1024;
const FREE_BYTES_MAX = 32 * 1024 * 1024;
/** A block that stays free from one sweep to the next is left to the garbage collector. */
const SWEEP_INTERVAL_MS = 5000;
const POISON = 0xdb;

const FROM_POOL = { memory: 'pool' };
const FRESH = { memory: 'fresh' };

interface Block {
  readonly memory: Buffer;
  holds: number;
  /** Whether the block has been free since the last sweep. */
  isIdle: boolean;
  readonly recycle: (block: Block) => void;
}

/** One small object, because the cache has a hold for each batch. */
class BlockHold implements Hold {
  #block: Block | undefined;

  constructor(block: Block) {
    this.#block = block;
    block.holds++;
  }

  release(): void {
    const block = this.#block;
    this.#block = undefined;
    if (block !== undefined && --block.holds === 0) block.recycle(block);
  }
}

/**
 * A reference-counted pool of frame buffers. Allocating a buffer for each large request would make V8 mark its whole
 * heap several times a second. Blocks in use are tracked weakly, so a hold that is never released does not leak.
 */
export class FramePool implements FrameMemory {
  readonly #options: FramePoolOptions;
  readonly #frameBytesMin: number;
  readonly #blocks = new WeakMap<ArrayBufferLike, Block>();
  /** The free blocks by size, least recently used first. */
  readonly #free = new Map<number, Block[]>();
  #freeBytes = 0;
  #unfinishedBytes = 0;
  #sweepTimer: Timer | undefined;
  #isClosed = false;

  constructor(options: FramePoolOptions) {
    this.#options = options;
    this.#frameBytesMin = options.frameBytesMin ?? FRAME_BYTES_MIN;
    options.metrics.gauge('frame_pool_bytes', () => this.#freeBytes);
  }

  take(bytes: number): Frame | undefined {
    if (bytes < this.#frameBytesMin || bytes > FRAME_BYTES_MAX) return undefined;
    const size = sizeFor(bytes);
    if (this.#unfinishedBytes + size > UNFINISHED_BYTES_MAX) return undefined;
    const block = this.#freeBlock(size) ?? this.#freshBlock(size);
    let unfinished = size;
    this.#unfinishedBytes += size;
    const finish = () => {
      this.#unfinishedBytes -= unfinished;
      unfinished = 0;
    };
    const hold = new BlockHold(block);
    return { bytes: block.memory.subarray(0, bytes), finish, release: () => hold.release() };
  }

  hold(bytes: Uint8Array): Hold | undefined {
    const block = this.#blocks.get(bytes.buffer);
    if (block === undefined) return undefined;
    invariant(block.holds > 0, 'a frame is used after its memory went back to the pool');
    return new BlockHold(block);
  }

  /** Drops the free blocks and cancels the timer. */
  close(): void {
    this.#isClosed = true;
    this.#sweepTimer?.cancel();
    this.#free.clear();
    this.#freeBytes = 0;
  }

  #freeBlock(size: number): Block | undefined {
    const block = this.#free.get(size)?.pop();
    if (block === undefined) return undefined;
    this.#freeBytes -= size;
    this.#options.metrics.count('frames', 1, FROM_POOL);
    return block;
  }

  #freshBlock(size: number): Block {
    const block = { memory: Buffer.allocUnsafeSlow(size), holds: 0, isIdle: false, recycle: this.#recycle };
    this.#blocks.set(block.memory.buffer, block);
    this.#options.metrics.count('frames', 1, FRESH);
    return block;
  }

  readonly #recycle = (block: Block): void => {
    const size = block.memory.length;
    if (this.#options.poisons) block.memory.fill(POISON);
    if (this.#isClosed || this.#freeBytes + size > (this.#options.freeBytesMax ?? FREE_BYTES_MAX)) return;
    block.isIdle = false;
    if (this.#free.get(size)?.push(block) === undefined) this.#free.set(size, [block]);
    this.#freeBytes += size;
    this.#scheduleSweep();
  };

  #scheduleSweep(): void {
    this.#sweepTimer ??= runAfter(this.#options, SWEEP_INTERVAL_MS, () => this.#dropIdle());
  }

  #dropIdle(): void {
    this.#sweepTimer = undefined;
    for (const [size, blocks] of this.#free) {
      const kept = blocks.filter(({ isIdle }) => !isIdle);
      for (const block of kept) block.isIdle = true;
      this.#free.set(size, kept);
      this.#freeBytes -= (blocks.length - kept.length) * size;
    }
    if (this.#freeBytes > 0) this.#scheduleSweep();
  }
}

/** The memory that a frame of this size takes with the pool's default limits. */
export function frameSize(bytes: number): number {
  return bytes < FRAME_BYTES_MIN || bytes > FRAME_BYTES_MAX ? bytes : sizeFor(bytes);
}

export function releaseAll(holds: readonly Hold[] | undefined): void {
  if (holds !== undefined) for (const hold of holds) hold.release();
}

/**
 * Rounds up to a power of two or three quarters of one. With few size classes, most frames find a free block, and at
 * most a third is wasted.
 */
function sizeFor(bytes: number): number {
  const power = 2 ** (32 - Math.clz32(bytes - 1));
  return bytes <= power * 0.75 ? power * 0.75 : power;
}
