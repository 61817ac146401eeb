import { type FrameMemory, firstIndex, type Hold, type Offset } from '@moldau/core';
import { batchBytes, nextOffset } from '@moldau/records';
import { CacheMemory } from './cache-memory.ts';

/** Small batches share a chunk only up to this size, because a read scans the batches of a chunk linearly. */
const JOINED_BYTES_MAX = 16 * 1024;

/**
 * Consecutive whole batches in one buffer. They cover the log from offset `from` up to `next`. Only the cache's own
 * copies of small batches grow. A chunk that the cache returns or is given never changes.
 */
export class Chunk {
  readonly from: Offset;
  next: Offset;
  /** The batches are its first `length` bytes. */
  readonly memory: Buffer;
  length: number;
  /**
   * Set if the bytes are in a pooled buffer (a frame), which this reference keeps from being reused. Splitting or
   * joining the chunk drops the reference, which leaves the frame to the garbage collector.
   */
  readonly hold: Hold | undefined;
  /** Maintained by the cache: the log that owns the chunk, and its neighbors in eviction order. */
  owner: LogCache | undefined = undefined;
  older: Chunk | undefined = undefined;
  newer: Chunk | undefined = undefined;
  /** The offset and position at which the last read began. The next one usually begins shortly after it. */
  readFrom: Offset;
  readAt = 0;

  constructor(from: Offset, next: Offset, bytes: Buffer, hold?: Hold) {
    this.from = from;
    this.next = next;
    this.memory = bytes;
    this.length = bytes.length;
    this.hold = hold;
    this.readFrom = from;
  }

  get bytes(): Buffer {
    return this.slice(0, this.length);
  }

  slice(start: number, end: number): Buffer {
    return end - start === this.memory.length ? this.memory : this.memory.subarray(start, end);
  }

  /** The batches that end at or before `offset`, or undefined if there are none. */
  cut(offset: Offset): Chunk | undefined {
    if (this.next <= offset) return this;
    const { end, next } = takeBatches(this, this.from, offset, this.length, false);
    return end === 0 ? undefined : new Chunk(this.from, next, this.slice(0, end));
  }

  /** The batches from the one that contains `offset` on, or undefined if there are none. */
  after(offset: Offset): Chunk | undefined {
    const { start } = takeBatches(this, offset, this.next, 0, false);
    return start === this.length ? undefined : new Chunk(offset, this.next, this.slice(start, this.length));
  }
}

export interface ServedBatches {
  readonly kind: 'served';
  /** Each buffer contains one or more batches. The buffers belong to the cache and must not be modified. */
  readonly batches: Buffer[];
  readonly bytes: number;
  /** The offset at which to continue reading. */
  readonly next: Offset;
  /** References to the frames that contain the batches. A reader that knows when it is done may release them. */
  readonly holds?: readonly Hold[] | undefined;
}

/** The memory that a chunk takes in addition to its bytes. */
const CHUNK_OVERHEAD_BYTES = 200;
/** One log reserves at most one part in this many of the cache. */
const GROWING_SHARE = 32;
/** Eviction gives up after this many chunks in a row that are not written yet. */
const EVICTION_TRIES = 32;

/**
 * Caches recent batches of all logs, so that followers and consumers near the log end read no files. All logs share one
 * memory budget, and chunks are evicted in the order they were added.
 */
export class BatchCache {
  readonly memory: CacheMemory;
  /** The most that a log reserves for its next small batches. */
  readonly growingBytesMax: number;
  /** The batches that wait for their write count against other memory pools, and so displace no others. */
  unwrittenBytes = 0;
  readonly #bytesMax: number;
  #bytes = 0;
  #oldest: Chunk | undefined;
  #newest: Chunk | undefined;

  constructor(bytesMax: number, frames?: FrameMemory) {
    this.memory = new CacheMemory(frames);
    this.#bytesMax = bytesMax;
    this.growingBytesMax = Math.min(JOINED_BYTES_MAX, Math.floor(bytesMax / GROWING_SHARE));
  }

  get bytes(): number {
    return this.#bytes;
  }

  get isOverfull(): boolean {
    return this.#bytes > this.#bytesMax + this.unwrittenBytes;
  }

  add(chunk: Chunk): void {
    this.#addNewest(chunk);
    if (this.isOverfull) this.#evict(chunk);
  }

  remove(chunk: Chunk): void {
    if (chunk.older === undefined) this.#oldest = chunk.newer;
    else chunk.older.newer = chunk.newer;
    if (chunk.newer === undefined) this.#newest = chunk.older;
    else chunk.newer.older = chunk.older;
    chunk.older = undefined;
    chunk.newer = undefined;
    this.#bytes -= this.memory.leave(chunk) + CHUNK_OVERHEAD_BYTES;
  }

  #addNewest(chunk: Chunk): void {
    chunk.older = this.#newest;
    if (this.#newest === undefined) this.#oldest = chunk;
    else this.#newest.newer = chunk;
    this.#newest = chunk;
    this.#bytes += this.memory.enter(chunk) + CHUNK_OVERHEAD_BYTES;
  }

  #evict(added: Chunk): void {
    let next = this.#oldest!;
    for (let tries = 0; tries < EVICTION_TRIES && next !== added && this.isOverfull;) {
      const chunk = next;
      next = chunk.newer!;
      if (chunk.owner?.release(chunk)) {
        tries = 0;
        continue;
      }
      tries++;
      this.remove(chunk); // Move it to the back, or chunks that wait for a full disk would block all eviction.
      this.#addNewest(chunk);
    }
  }
}

/** One log's part of the batch cache. Chunks are sorted by offset and never overlap, but there may be gaps. */
export class LogCache {
  readonly #cache: BatchCache;
  /** The entries before `#first` have been evicted. */
  #chunks: (Chunk | undefined)[] = [];
  #first = 0;
  /** The last chunk, if small batches are being copied into it. Its bytes are written only once. */
  #growing: Chunk | undefined = undefined;
  /** Chunks above this offset exist only in memory and must not be evicted. */
  segmentsEndOffset: Offset;

  constructor(cache: BatchCache, segmentsEndOffset: Offset) {
    this.#cache = cache;
    this.segmentsEndOffset = segmentsEndOffset;
  }

  /** Adds batches at the log end, and returns them as a chunk. It copies them if their buffer would waste memory. */
  append(from: Offset, next: Offset, batches: Buffer): Chunk {
    const kept = this.#cache.memory.keep(batches, this.#cache.isOverfull);
    if (kept === undefined) return new Chunk(from, next, this.#copy(from, next, batches));
    const { memory: bytes, hold } = kept;
    const chunk = new Chunk(from, next, bytes, hold);
    this.#growing = undefined;
    this.add(chunk);
    return chunk;
  }

  /**
   * Copies batches behind the previous ones, so that many small batches need one object and are read as one buffer.
   * Each chunk is twice as large as the one before, so that a log with few appends reserves little memory.
   */
  #copy(from: Offset, next: Offset, batches: Buffer): Buffer {
    const { length } = batches;
    const growing = this.#growing;
    if (growing?.next === from && growing.length + length <= growing.memory.length) {
      const start = growing.length;
      growing.memory.set(batches, start);
      growing.length = start + length;
      growing.next = next;
      return growing.slice(start, start + length);
    }
    const wanted = Math.min(2 * (growing?.memory.length ?? 0), this.#cache.growingBytesMax);
    const chunk = new Chunk(from, next, this.#cache.memory.allocate(length, Math.max(wanted, length)));
    chunk.memory.set(batches);
    chunk.length = length;
    this.#growing = chunk;
    this.add(chunk);
    return chunk.bytes;
  }

  /** Whether the log is known to have fewer than `bytes` bytes from this offset on, all of them cached. */
  endsWithin(from: Offset, bytes: number): boolean {
    const growing = this.#growing;
    return growing !== undefined && from >= growing.from && growing.length < bytes;
  }

  /** Adds a chunk. If it overlaps cached chunks, only a part that is not cached yet is added. */
  add(chunk: Chunk): void {
    const last = this.#chunks.at(-1);
    let added: Chunk | undefined = chunk;
    if (last === undefined || last.next <= chunk.from) this.#chunks.push(chunk);
    else added = this.#insert(chunk);
    if (added === undefined) return;
    added.owner = this;
    this.#cache.add(added);
  }

  #insert(chunk: Chunk): Chunk | undefined {
    const index = () => this.#before(chunk.from) + 1;
    const before = index() > this.#first ? this.#chunks[index() - 1] : undefined;
    if (before !== undefined && before.next > chunk.from) return undefined;
    let rest = chunk;
    for (;;) {
      const after = this.#chunks[index()];
      if (after === undefined || after.from >= rest.next) break;
      const cut = rest.cut(after.from);
      // Nothing of the new chunk precedes the cached one: both start in the same compaction gap. Keep the new one.
      if (cut === undefined) this.#drop(after);
      else rest = cut;
    }
    this.#chunks.splice(index(), 0, rest);
    return rest;
  }

  /** Returns batches that end at or before `upTo`, or undefined if the batch at `from` is not cached. */
  read(from: Offset, upTo: Offset, bytesMax: number, atLeastOne: boolean): ServedBatches | undefined {
    const growing = this.#growing;
    if (growing !== undefined && growing.from <= from && from < growing.next) {
      const { start, end, next } = takeBatches(growing, from, upTo, bytesMax, atLeastOne);
      const batches = end > start ? [growing.slice(start, end)] : [];
      return { kind: 'served', batches, bytes: end - start, next, holds: undefined };
    }
    let index = this.#before(from);
    if (index < this.#first || this.#chunks[index]!.next <= from) return undefined;
    const batches: Buffer[] = [];
    let holds: Hold[] | undefined;
    let bytes = 0;
    let next = from;
    for (; index < this.#chunks.length; index++) {
      const chunk = this.#chunks[index]!;
      if (chunk.from > next) break;
      const taken = takeBatches(chunk, next, upTo, bytesMax - bytes, atLeastOne && bytes === 0);
      if (taken.end > taken.start) {
        batches.push(chunk.slice(taken.start, taken.end));
        const hold = this.#cache.memory.lend(chunk);
        if (hold !== undefined) {
          holds ??= [];
          holds.push(hold);
        }
      }
      bytes += taken.end - taken.start;
      next = taken.next;
      if (next < chunk.next) break;
    }
    return { kind: 'served', batches, bytes, next, holds };
  }

  truncateTo(offset: Offset): void {
    for (let last = this.#chunks.at(-1); last !== undefined && last.next > offset; last = this.#chunks.at(-1)) {
      this.#drop(last);
      const rest = last.from < offset ? last.cut(offset) : undefined;
      if (rest !== undefined) this.add(rest);
    }
    if (this.segmentsEndOffset > offset) this.segmentsEndOffset = offset;
  }

  clear(): void {
    this.truncateTo(0 as Offset);
  }

  /** Drops a range whose batches have been replaced on disk. */
  forget(from: Offset, upTo: Offset): void {
    const stale = this.#chunks.filter((chunk) => chunk !== undefined && chunk.from < upTo && chunk.next > from);
    for (const chunk of stale as Chunk[]) {
      this.#drop(chunk);
      const rest = chunk.next > upTo ? chunk.after(upTo) : undefined;
      if (rest !== undefined) this.add(rest);
    }
  }

  /** Evicts the chunk that starts at this offset, if there is one and it is written. */
  evictAt(from: Offset): void {
    const index = this.#before(from);
    const chunk = index < this.#first ? undefined : this.#chunks[index];
    if (chunk?.from === from) this.release(chunk);
  }

  /**
   * Evicts a chunk and releases its frame. Returns false if the chunk is not written yet. Truncation does not release
   * frames, because a running write may still use the truncated chunk.
   */
  release(chunk: Chunk): boolean {
    // It must stop growing, or its end might never be written when its turn comes, and it would retain its slab.
    if (chunk === this.#growing) this.#growing = undefined;
    if (chunk.next > this.segmentsEndOffset) return false;
    this.#drop(chunk);
    chunk.hold?.release();
    return true;
  }

  #drop(chunk: Chunk): void {
    if (chunk === this.#growing) this.#growing = undefined;
    chunk.owner = undefined;
    this.#cache.remove(chunk);
    const index = this.#chunks[this.#first] === chunk ? this.#first : this.#before(chunk.from);
    if (index === this.#chunks.length - 1) this.#chunks.pop();
    else if (index > this.#first) this.#chunks.splice(index, 1);
    // Usually the first chunk is dropped. Only its slot is cleared, because removing it would shift the whole array.
    else this.#chunks[this.#first++] = undefined;
    if (this.#first * 2 <= this.#chunks.length) return;
    this.#chunks = this.#chunks.slice(this.#first);
    this.#first = 0;
  }

  /** The index of the last chunk that starts at or before the offset, or less than `#first` if there is none. */
  #before(offset: Offset): number {
    return firstIndex(this.#first, this.#chunks.length, (index) => this.#chunks[index]!.from > offset) - 1;
  }
}

/** Selects the batches of a chunk from the one that contains `from` up to `upTo`, within `bytesMax`. */
function takeBatches(
  chunk: Chunk,
  from: Offset,
  upTo: Offset,
  bytesMax: number,
  atLeastOne: boolean,
): { start: number; end: number; next: Offset } {
  const { memory, length } = chunk;
  let start = from >= chunk.readFrom ? chunk.readAt : 0;
  if (from > chunk.from) {
    while (start < length && nextOffset(memory, start) <= from) start += batchBytes(memory, start);
    chunk.readFrom = from;
    chunk.readAt = start;
  }
  if (chunk.next <= upTo && length - start <= bytesMax) return { start, end: length, next: chunk.next };
  let end = start;
  let next = from;
  while (end < length) {
    const size = batchBytes(memory, end);
    const after = nextOffset(memory, end);
    if (after > upTo || (end + size - start > bytesMax && !(atLeastOne && end === start))) break;
    end += size;
    next = after;
  }
  return { start, end, next: end === length ? chunk.next : next };
}
