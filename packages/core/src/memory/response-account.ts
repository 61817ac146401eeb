import { KiB, MiB } from '../configuration/setting.ts';
import type { Instant } from '../ids.ts';
import type { Hold, Part } from '../ports.ts';
import { isRegion } from '../regions.ts';
import { instantAfter } from '../time.ts';
import { type ClientPools, FAST_CLIENT_MS, type MemoryHolder } from './client-pools.ts';
import type { MemoryPool } from './memory-pool.ts';

/** What a read needs to know before it puts records into a response. */
export interface ResponseMemory {
  /** A response may always have this many bytes in memory. Those that it sends from files do not count. */
  readonly freeBytes: number;
  /** The size limit of a response that has more than `freeBytes` in memory. It is at least `freeBytes`. */
  readonly allowanceBytes: number;
  /**
   * Waits until a response of this size may be built. Release the result when the response is charged, or to end the
   * wait.
   */
  reserve(bytes: number, granted: () => void): Hold;
}

/** A client must read its responses in this time, and at this rate beyond it. */
const UNREAD_MS = 10_000;
const READ_BYTES_PER_MS = (64 * KiB) / 1000;

/** Counts the memory of the responses of one connection or gRPC stream, until its socket has taken them. */
export class ResponseAccount implements ResponseMemory, MemoryHolder {
  /** It changes only while nothing is charged. */
  pool: MemoryPool;
  deadline = 0 as Instant;
  readonly #pools: ClientPools;
  readonly #evict: (reason: string) => void;
  #chargedBytes = 0;
  #chargedAt = 0 as Instant;
  #isClosed = false;

  /** `evict` closes the connection. Its argument continues a sentence that begins with the client. */
  constructor(pools: ClientPools, evict: (reason: string) => void) {
    this.#pools = pools;
    this.pool = pools.slow;
    this.#evict = evict;
  }

  get freeBytes(): number {
    return this.#pools.freeBytes;
  }

  get chargedBytes(): number {
    return this.#chargedBytes;
  }

  /** Large responses share the first half of the pool. The second serves many clients with about one batch each. */
  get allowanceBytes(): number {
    const { availableBytes, limitBytes } = this.pool;
    const ordinary = Math.min(MiB, limitBytes / 4, availableBytes);
    return Math.floor(Math.max((availableBytes - limitBytes / 2) / 2, ordinary, this.freeBytes));
  }

  reserve(bytes: number, granted: () => void): Hold {
    return this.#pools.reserve(this.pool, bytes, granted);
  }

  /** Charges the parts of a response. Returns the charged bytes, which are 0 for a small one. */
  charge(parts: readonly Part[]): number {
    let [totalBytes, bufferBytes] = [0, 0];
    for (const part of parts) {
      totalBytes += part.length;
      if (!isRegion(part)) bufferBytes += part.length;
    }
    if (bufferBytes <= this.freeBytes || this.#isClosed) return 0;
    const bytes = retainedBytes(parts);
    const now = this.#pools.now();
    if (this.#chargedBytes === 0) {
      this.#chargedAt = now;
      this.#pools.watch(this);
    }
    const from = this.#chargedBytes === 0 ? instantAfter(now, UNREAD_MS) : this.deadline;
    this.deadline = instantAfter(from, totalBytes / READ_BYTES_PER_MS);
    this.#chargedBytes += bytes;
    this.pool.charge(bytes);
    return bytes;
  }

  /** Called when the socket has taken what was written to it. `unwrittenBytes` wait behind an earlier response. */
  sent(unwrittenBytes = 0): void {
    if (this.#chargedBytes <= unwrittenBytes) return;
    this.pool.release(this.#chargedBytes - unwrittenBytes);
    this.#chargedBytes = unwrittenBytes;
    const pools = this.#pools;
    const now = pools.now();
    if (unwrittenBytes > 0) {
      this.deadline = instantAfter(now, UNREAD_MS + unwrittenBytes / READ_BYTES_PER_MS);
      return;
    }
    pools.unwatch(this);
    this.pool = now - this.#chargedAt <= FAST_CLIENT_MS ? pools.fast : pools.slow;
  }

  evict(): void {
    this.#evict(`did not read a response of ${this.#chargedBytes} bytes while other clients waited for memory`);
  }

  close(): void {
    this.#isClosed = true;
    this.sent();
  }
}

/** A slice keeps its whole buffer in memory, also after the cache has evicted that. */
function retainedBytes(parts: readonly Part[]): number {
  const buffers = new Set<ArrayBufferLike>();
  for (const part of parts) if (!isRegion(part)) buffers.add(part.buffer);
  let bytes = 0;
  for (const buffer of buffers) bytes += buffer.byteLength;
  return bytes;
}
