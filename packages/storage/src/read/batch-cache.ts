import type { FrameMemory, Hold, Offset } from '@moldau/core';
import { batchBytes, nextOffset } from '@moldau/records';
import { CacheMemory } from './cache-memory.ts';

/** Joined chunks grow no larger: a read looks for its place among their batches, one after the other. */
const JOINED_BYTES_MAX = 16 * 1024;

/** Whole record batches back to back in one buffer, as the log holds them from offset `from` up to `next`. */
export class Chunk {
  readonly from: Offset;
  readonly next: Offset;
  readonly bytes: Buffer;
  /** On the frame that it was appended from or loaded into. What is cut from it or joined with it has none: that frame never goes back. */
  readonly hold: Hold | undefined;
  /** The cache's own: whose chunk it is, and its neighbours in order of arrival. */
  owner: LogCache | undefined = undefined;
  older: Chunk | undefined = undefined;
  newer: Chunk | undefined = undefined;

  constructor(from: Offset, next: Offset, bytes: Buffer, hold?: Hold) {
    this.from = from;
    this.next = next;
    this.bytes = bytes;
    this.hold = hold;
  }

  /** The batches that end at or before `offset`; undefined when there are none. */
  cut(offset: Offset): Chunk | undefined {
    if (this.next <= offset) return this;
    const { end, next } = takeBatches(this, this.from, offset, this.bytes.length, false);
    return end === 0 ? undefined : new Chunk(this.from, next, this.bytes.subarray(0, end));
  }

  /** The batches that hold `offset` and more; undefined when there are none. */
  after(offset: Offset): Chunk | undefined {
    const { start } = takeBatches(this, offset, this.next, 0, false);
    return start === this.bytes.length ? undefined : new Chunk(offset, this.next, this.bytes.subarray(start));
  }

  /** Both as one, if the next lies right behind in memory: a small batch weighs less than the objects that hold it. */
  joinedWith(chunk: Chunk): Chunk | undefined {
    const { buffer, byteOffset, length } = this.bytes;
    const isNext = chunk.bytes.buffer === buffer && chunk.bytes.byteOffset === byteOffset + length;
    const bytes = length + chunk.bytes.length;
    if (!isNext || chunk.from !== this.next || bytes > JOINED_BYTES_MAX) return undefined;
    return new Chunk(this.from, chunk.next, Buffer.from(buffer, byteOffset, bytes));
  }
}

export interface ServedBatches {
  readonly kind: 'served';
  /** Each buffer holds one batch or several. They are the cache's own: never write to them. */
  readonly batches: Buffer[];
  readonly bytes: number;
  /** Where to read on. */
  readonly next: Offset;
  /** On the frames that they lie in: for a reader that knows when nothing reads them any more. */
  readonly holds?: readonly Hold[] | undefined;
}

/** What a chunk costs besides its bytes. */
const CHUNK_OVERHEAD_BYTES = 200;
/** Oldest chunks looked at for one that may leave, each time one comes. */
const EVICTION_TRIES = 32;

/**
 * The newest batches of all logs in memory, so that consumers near the end and followers read no file. One budget for
 * all; what came first leaves first.
 */
export class BatchCache {
  readonly memory: CacheMemory;
  readonly #bytesMax: number;
  #bytes = 0;
  #oldest: Chunk | undefined;
  #newest: Chunk | undefined;

  constructor(bytesMax: number, frames?: FrameMemory) {
    this.memory = new CacheMemory(frames);
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Batches that are being appended, in memory where they can stay. */
  chunkOf(from: Offset, next: Offset, batches: Buffer): Chunk {
    const { bytes, hold } = this.memory.keep(batches, this.#bytes > this.#bytesMax);
    return new Chunk(from, next, bytes, hold);
  }

  add(chunk: Chunk): void {
    this.#addNewest(chunk);
    if (this.#bytes > this.#bytesMax) this.#evict(chunk);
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
    for (let tries = 0; tries < EVICTION_TRIES && next !== added && this.#bytes > this.#bytesMax; ) {
      const chunk = next;
      next = chunk.newer!;
      if (chunk.owner?.release(chunk)) {
        tries = 0;
        continue;
      }
      tries++;
      this.remove(chunk); // else those that wait for a full disk would keep all behind them here
      this.#addNewest(chunk);
    }
  }
}

/** The part of the cache that belongs to one log: chunks by offset that never overlap, with gaps where nobody has read. */
export class LogCache {
  readonly #cache: BatchCache;
  /** Those before `#first` have left. */
  #chunks: (Chunk | undefined)[] = [];
  #first = 0;
  /** What lies below is in the file; the rest is nowhere else and has to stay. */
  writtenOffset: Offset;

  constructor(cache: BatchCache, writtenOffset: Offset) {
    this.#cache = cache;
    this.writtenOffset = writtenOffset;
  }

  /** Of a chunk that came from disk, only what is not here yet. */
  add(chunk: Chunk): void {
    const last = this.#chunks.at(-1);
    let added: Chunk | undefined = chunk;
    if (last === undefined || last.next <= chunk.from) added = this.#addLast(last, chunk);
    else added = this.#insert(chunk);
    if (added === undefined) return;
    added.owner = this;
    this.#cache.add(added);
  }

  #addLast(last: Chunk | undefined, chunk: Chunk): Chunk {
    const joined = last?.joinedWith(chunk);
    if (joined !== undefined) this.#drop(last!);
    this.#chunks.push(joined ?? chunk);
    return joined ?? chunk;
  }

  #insert(chunk: Chunk): Chunk | undefined {
    const place = () => this.#before(chunk.from) + 1;
    const before = place() > this.#first ? this.#chunks[place() - 1] : undefined;
    if (before !== undefined && before.next > chunk.from) return undefined;
    let rest = chunk;
    for (;;) {
      const after = this.#chunks[place()];
      if (after === undefined || after.from >= rest.next) break;
      const cut = rest.cut(after.from);
      // Both begin in front of the same batch, in a gap that compaction left. All may move up then.
      if (cut === undefined) this.#drop(after);
      else rest = cut;
    }
    this.#chunks.splice(place(), 0, rest);
    return rest;
  }

  /** Undefined: the batch at `from` is not in memory. Answers only batches that end at or before `upTo`. */
  read(from: Offset, upTo: Offset, bytesMax: number, atLeastOne: boolean): ServedBatches | undefined {
    let index = this.#before(from);
    if (index < this.#first || this.#chunks[index]!.next <= from) return undefined;
    const batches: Buffer[] = [];
    const holds: Hold[] = [];
    let bytes = 0;
    let next = from;
    for (; index < this.#chunks.length; index++) {
      const chunk = this.#chunks[index]!;
      if (chunk.from > next) break;
      const taken = takeBatches(chunk, next, upTo, bytesMax - bytes, atLeastOne && bytes === 0);
      if (taken.end > taken.start) {
        batches.push(chunk.bytes.subarray(taken.start, taken.end));
        const hold = this.#cache.memory.lend(chunk);
        if (hold !== undefined) holds.push(hold);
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
    if (this.writtenOffset > offset) this.writtenOffset = offset;
  }

  clear(): void {
    this.truncateTo(0 as Offset);
  }

  /** Of this range, which is in the files, other bytes stand there now. */
  forget(from: Offset, upTo: Offset): void {
    const stale = this.#chunks.filter((chunk) => chunk !== undefined && chunk.from < upTo && chunk.next > from);
    for (const chunk of stale as Chunk[]) {
      this.#drop(chunk);
      const rest = chunk.next > upTo ? chunk.after(upTo) : undefined;
      if (rest !== undefined) this.add(rest);
    }
  }

  /** Lets a chunk go if the file has it. Only this gives its frame back: what a truncation drops may be in a write. */
  release(chunk: Chunk): boolean {
    if (chunk.next > this.writtenOffset) return false;
    this.#drop(chunk);
    chunk.hold?.release();
    return true;
  }

  #drop(chunk: Chunk): void {
    chunk.owner = undefined;
    this.#cache.remove(chunk);
    const index = this.#before(chunk.from);
    if (index === this.#chunks.length - 1) this.#chunks.pop();
    else if (index > this.#first) this.#chunks.splice(index, 1);
    // The usual case. To close the gap each time would move everything behind.
    else this.#chunks[this.#first++] = undefined;
    if (this.#first * 2 <= this.#chunks.length) return;
    this.#chunks = this.#chunks.slice(this.#first);
    this.#first = 0;
  }

  /** Index of the last chunk that begins at or before the offset; less than `#first` when none does. */
  #before(offset: Offset): number {
    let low = this.#first;
    let high = this.#chunks.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#chunks[middle]!.from <= offset) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}

/** The batches of a chunk that hold `from` or more and end at or before `upTo`, as far as there is room. */
function takeBatches(
  chunk: Chunk,
  from: Offset,
  upTo: Offset,
  bytesMax: number,
  atLeastOne: boolean,
): { start: number; end: number; next: Offset } {
  const { bytes } = chunk;
  if (from <= chunk.from && chunk.next <= upTo && bytes.length <= bytesMax) {
    return { start: 0, end: bytes.length, next: chunk.next };
  }
  let start = 0;
  while (start < bytes.length && nextOffset(bytes, start) <= from) start += batchBytes(bytes, start);
  let end = start;
  let next = from;
  while (end < bytes.length) {
    const size = batchBytes(bytes, end);
    const after = nextOffset(bytes, end);
    if (after > upTo || (end + size - start > bytesMax && !(atLeastOne && end === start))) break;
    end += size;
    next = after;
  }
  return { start, end, next: end === bytes.length ? chunk.next : next };
}
