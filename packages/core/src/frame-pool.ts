import type { Instant } from './ids.ts';
import { invariant } from './invariant.ts';
import type { Clock, Frame, FrameMemory, Hold, Metrics, Timer, Timers } from './ports.ts';

export interface FramePoolOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly metrics: Metrics;
  /** Smaller frames cost the collector little. */
  readonly frameBytesMin?: number;
  /** For tests and the simulator: what comes back is overwritten at once, so whoever still reads it fails a checksum. */
  readonly poisons?: boolean;
}

const FRAME_BYTES_MIN = 64 * 1024;
const FRAME_BYTES_MAX = 8 * 1024 * 1024;
/** Of all frames that are announced and not whole: this much a client can hold without sending it. */
const UNFINISHED_BYTES_MAX = 64 * 1024 * 1024;
const FREE_BYTES_MAX = 32 * 1024 * 1024;
/** What lies free from one look to the next is left to the collector. */
const LOOK_MS = 5000;
const POISON = 0xdb;

const FROM_POOL = { memory: 'pool' };
const FRESH = { memory: 'fresh' };

interface Block {
  readonly memory: Buffer;
  holds: number;
  /** It was free at the last look, and has been since. */
  isIdle: boolean;
}

/**
 * Frame memory by counting holds. A buffer for each large request makes V8 mark its whole heap several times a second, only to
 * find them free. The pool knows what is out only weakly, so a hold that is never released leaks nothing.
 */
export class FramePool implements FrameMemory {
  readonly #options: FramePoolOptions;
  readonly #frameBytesMin: number;
  readonly #blocks = new WeakMap<ArrayBufferLike, Block>();
  /** By size, the longest free first. */
  readonly #free = new Map<number, Block[]>();
  #freeBytes = 0;
  #unfinishedBytes = 0;
  #look: Timer | undefined;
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
    return { bytes: block.memory.subarray(0, bytes), finish, release: this.#releaser(block) };
  }

  hold(bytes: Uint8Array): Hold | undefined {
    const block = this.#blocks.get(bytes.buffer);
    if (block === undefined) return undefined;
    invariant(block.holds > 0, 'a frame is used after its memory went back to the pool');
    return { release: this.#releaser(block) };
  }

  /** Keeps nothing any more, and no timer. */
  close(): void {
    this.#isClosed = true;
    this.#look?.cancel();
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
    const block = { memory: Buffer.allocUnsafeSlow(size), holds: 0, isIdle: false };
    this.#blocks.set(block.memory.buffer, block);
    this.#options.metrics.count('frames', 1, FRESH);
    return block;
  }

  /** Of one more hold. */
  #releaser(block: Block): () => void {
    let held: Block | undefined = block;
    block.holds++;
    return () => {
      if (held !== undefined && --held.holds === 0) this.#takeBack(held);
      held = undefined;
    };
  }

  #takeBack(block: Block): void {
    const size = block.memory.length;
    if (this.#options.poisons) block.memory.fill(POISON);
    if (this.#isClosed || this.#freeBytes + size > FREE_BYTES_MAX) return;
    block.isIdle = false;
    if (this.#free.get(size)?.push(block) === undefined) this.#free.set(size, [block]);
    this.#freeBytes += size;
    this.#lookLater();
  }

  #lookLater(): void {
    const { clock, timers } = this.#options;
    this.#look ??= timers.at((clock.now() + LOOK_MS) as Instant, () => this.#dropIdle());
  }

  #dropIdle(): void {
    this.#look = undefined;
    for (const [size, blocks] of this.#free) {
      const kept = blocks.filter(({ isIdle }) => !isIdle);
      for (const block of kept) block.isIdle = true;
      this.#free.set(size, kept);
      this.#freeBytes -= (blocks.length - kept.length) * size;
    }
    if (this.#freeBytes > 0) this.#lookLater();
  }
}

/** A power of two or three quarters of one: few sizes, so that most frames find one, and a third wasted at most. */
function sizeFor(bytes: number): number {
  const power = 2 ** (32 - Math.clz32(bytes - 1));
  return bytes <= power * 0.75 ? power * 0.75 : power;
}
