import { type Clock, type FilePages, firstIndex, type Offset } from '@moldau/core';
import { baseOffset, batchBytes, crcOf, leaderEpochOf, nextOffset, recordCountOf } from '@moldau/records';

/** Consecutive batches whose checksums were verified. `sendfile` is used only for whole runs. */
export interface VerifiedRun {
  readonly position: number;
  readonly end: number;
  /** A read at this offset returns the first batch of the run. */
  readonly from: Offset;
  readonly next: Offset;
  /** A hash of the batches' offsets, leader epochs and checksums, to detect a change when they are read again. */
  readonly digest: number;
}

/** The fields of a stored run. Each has 32 bits, and offsets are relative to the segment's base offset. */
const [POSITION, END, FROM, NEXT, DIGEST, FIELDS] = [0, 1, 2, 3, 4, 5];
const NO_RUNS = new Uint32Array(0);
const FIRST_RUNS = 4;
/** A longer range that is evicted at both ends is dropped whole, because querying each run costs more than it saves. */
const SEARCHED_RUNS_MAX = 8;

/**
 * Tracks which batches of a segment file were verified, on append or on read, and have not been seen to leave the page
 * cache since. Only these may be sent to a consumer with `sendfile` (S3). Forgetting a run is always safe.
 */
export class VerifiedRuns {
  readonly pool: VerifiedRunsPool;
  readonly #baseOffset: Offset;
  /** Sorted by position. Runs never overlap, but there may be gaps between them. */
  #runs = NO_RUNS;
  #count = 0;

  constructor(pool: VerifiedRunsPool, baseOffset: Offset) {
    this.pool = pool;
    this.#baseOffset = baseOffset;
  }

  /**
   * Adds batches at `position` that were just verified. A read at offset `from` returns the first of them. An empty batch
   * belongs to no run, so it is always read into memory, where a consumer's fetch can leave it out.
   */
  add(batches: Buffer, position: number, from: Offset): void {
    const { runBytes } = this.pool;
    if (runBytes === undefined) return;
    let relativeFrom = Math.max(from - this.#baseOffset, 0);
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      const [start, end] = [position + at, position + at + batchBytes(batches, at)];
      const next = nextOffset(batches, at) - this.#baseOffset;
      if (recordCountOf(batches, at) === 0) {
        relativeFrom = next;
        continue;
      }
      const index = this.#countUpTo(POSITION, start);
      const before = (index - 1) * FIELDS;
      const runs = this.#runs;
      if (index > 0 && runs[before + END] === start && end - runs[before + POSITION]! <= runBytes) {
        runs[before + END] = end;
        runs[before + NEXT] = next;
        runs[before + DIGEST] = updateDigest(runs[before + DIGEST]!, batches, at);
      } else if (index === 0 || runs[before + END]! <= start) {
        this.#insert(index, [start, end, relativeFrom, next, updateDigest(0, batches, at)]);
      }
      relativeFrom = next;
    }
  }

  /**
   * Yields the first run that starts at or after `from`, then those that follow without a gap. Do not resume the
   * generator after the runs have changed.
   */
  *following(from: Offset): Generator<VerifiedRun> {
    const first = this.#countUpTo(FROM, from - this.#baseOffset - 1);
    for (let index = first; index < this.#count && (index === first || this.#isJoined(index)); index++) {
      yield {
        position: this.#field(index, POSITION),
        end: this.#field(index, END),
        from: (this.#baseOffset + this.#field(index, FROM)) as Offset,
        next: (this.#baseOffset + this.#field(index, NEXT)) as Offset,
        digest: this.#field(index, DIGEST),
      };
    }
  }

  /** Whether every byte between the two positions belongs to a run. */
  covers(position: number, end: number): boolean {
    const [first, limit] = this.#within(position, end);
    if (first >= limit || this.#field(first, POSITION) > position || this.#field(limit - 1, END) < end) return false;
    for (let index = first + 1; index < limit; index++) if (!this.#isJoined(index)) return false;
    return true;
  }

  /** Drops the runs that overlap the range, or all runs if no range is given. */
  forget(position = 0, end = Number.POSITIVE_INFINITY): void {
    this.#remove(...this.#within(position, end)); // bounded: a pair
  }

  /** Drops the runs in the range that have lost a page from the page cache, which would be reread unverified. */
  forgetEvicted(file: { readonly pages?: FilePages | undefined }, position: number, end: number): void {
    const [first, limit] = this.#within(position, end);
    if (first >= limit) return;
    if (!this.pool.isInUse) return this.#remove(first, limit);
    const { pages } = file;
    if (pages === undefined) return; // This file is never sent with `sendfile`.
    const evicted: [number, number][] = [];
    const isEvicted = (low: number, high = low + 1): boolean => {
      const start = this.#field(low, POSITION);
      return !pages.has(start, this.#field(high - 1, END) - start);
    };
    const search = (low: number, high: number): void => {
      if (!isEvicted(low, high)) return;
      const middle = (low + high) >>> 1;
      if (middle > low && !(high - low > SEARCHED_RUNS_MAX && isEvicted(low) && isEvicted(high - 1))) {
        search(low, middle);
        search(middle, high);
      } else if (evicted.at(-1)?.[1] === low) evicted.at(-1)![1] = high;
      else evicted.push([low, high]);
    };
    search(first, limit);
    for (const [low, high] of evicted.reverse()) this.#remove(low, high);
  }

  /** The index range of the runs that overlap the two positions. The end is exclusive. */
  #within(position: number, end: number): [number, number] {
    return [this.#countUpTo(END, position), this.#countUpTo(POSITION, end - 1)];
  }

  #isJoined(index: number): boolean {
    return this.#field(index - 1, END) === this.#field(index, POSITION);
  }

  #field(index: number, field: number): number {
    return this.#runs[index * FIELDS + field]!;
  }

  /** The number of runs whose `field` is at most `value`. */
  #countUpTo(field: number, value: number): number {
    const count = this.#count;
    if (count > 0 && this.#field(count - 1, field) <= value) return count; // Fast path for the log end.
    return firstIndex(0, count, (index) => this.#field(index, field) > value);
  }

  #insert(index: number, run: readonly number[]): void {
    if (this.#count * FIELDS === this.#runs.length) {
      const grown = new Uint32Array(Math.max(FIRST_RUNS, this.#count * 2) * FIELDS);
      grown.set(this.#runs);
      this.#runs = grown;
      this.pool.resized(this, grown.byteLength);
    }
    this.#runs.copyWithin((index + 1) * FIELDS, index * FIELDS, this.#count * FIELDS);
    this.#runs.set(run, index * FIELDS);
    this.#count++;
  }

  #remove(first: number, limit: number): void {
    if (first >= limit) return;
    this.#runs.copyWithin(first * FIELDS, limit * FIELDS, this.#count * FIELDS);
    this.#count -= limit - first;
    if (this.#count > 0) return;
    this.#runs = NO_RUNS;
    this.pool.resized(this, 0);
  }
}

/**
 * Adds a batch to the digest of a run, which starts at 0. A batch's checksum covers neither its base offset nor its
 * leader epoch, so the digest covers both and the checksum.
 */
export function updateDigest(digest: number, batch: Buffer, at: number): number {
  const offset = baseOffset(batch, at);
  const withOffset = mix(mix(digest, offset / 2 ** 32), offset);
  return mix(mix(withOffset, leaderEpochOf(batch, at)), crcOf(batch, at));
}

/** Mixes a 32-bit word into the digest. The factor is odd, so a different word always gives a different result. */
function mix(digest: number, word: number): number {
  return Math.imul(digest ^ word, 0x01000193) >>> 0;
}

/**
 * The settings and memory budget for the runs of all segments in a log directory. Over budget, it drops the runs of the
 * segments that grew least recently.
 */
export class VerifiedRunsPool {
  readonly clock: Clock;
  /** The smallest read that uses `sendfile`. Smaller ones, or all if this is undefined, use the batch cache. */
  readonly regionBytesMin: number | undefined;
  /** The maximum size of a run, unless it is a single batch. */
  readonly runBytes: number | undefined;
  /**
   * Set when a fetch is first large enough for `sendfile`. Until then the page cache is not queried, because that would
   * load native code.
   */
  isInUse = false;
  readonly #bytesMax: number;
  #bytes = 0;
  readonly #sizes = new Map<VerifiedRuns, number>();

  constructor(clock: Clock, regionBytesMin: number | undefined, bytesMax: number) {
    this.clock = clock;
    this.regionBytesMin = regionBytesMin;
    this.runBytes = regionBytesMin && 2 * regionBytesMin;
    this.#bytesMax = bytesMax;
  }

  resized(runs: VerifiedRuns, bytes: number): void {
    this.#bytes += bytes - (this.#sizes.get(runs) ?? 0);
    this.#sizes.delete(runs);
    if (bytes === 0) return;
    this.#sizes.set(runs, bytes);
    for (const oldest of this.#sizes.keys()) {
      if (this.#bytes <= this.#bytesMax || oldest === runs) return;
      oldest.forget();
    }
  }
}
