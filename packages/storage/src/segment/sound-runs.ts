import type { Clock, FilePages, Offset } from '@moldau/core';
import { baseOffset, batchBytes, crcOf, leaderEpochOf, nextOffset } from '@moldau/records';

/** Batches in a row. A region begins and ends where such a run does. */
export interface SoundRun {
  readonly position: number;
  readonly end: number;
  /** A reader at this offset gets the first of the batches. */
  readonly from: Offset;
  readonly next: Offset;
  /** See `sealed`. */
  readonly seal: number;
}

/** A run as it is kept: 32 bits each, offsets counted from the start of the segment. */
const [POSITION, END, FROM, NEXT, SEAL, FIELDS] = [0, 1, 2, 3, 4, 5];
const NO_RUNS = new Uint32Array(0);
const FIRST_RUNS = 4;

/**
 * Which batches of one segment file were checked, by appending or reading them, and have been in the page cache ever since, as
 * far as anybody has asked. Only those may go to a consumer unread (S3). To forget is always safe.
 */
export class SoundRuns {
  readonly pool: SoundRunsPool;
  readonly #baseOffset: Offset;
  /** By position. They never overlap, and may have gaps. */
  #runs = NO_RUNS;
  #count = 0;

  constructor(pool: SoundRunsPool, baseOffset: Offset) {
    this.pool = pool;
    this.#baseOffset = baseOffset;
  }

  /** These batches were checked just now, and stand at `position`. `from`: of the first, see SoundRun. */
  add(batches: Buffer, position: number, from: Offset): void {
    const { runBytes } = this.pool;
    if (runBytes === undefined) return;
    let relativeFrom = Math.max(from - this.#baseOffset, 0);
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      const [start, end] = [position + at, position + at + batchBytes(batches, at)];
      const next = nextOffset(batches, at) - this.#baseOffset;
      const index = this.#countUpTo(POSITION, start);
      const before = (index - 1) * FIELDS;
      const runs = this.#runs;
      if (index > 0 && runs[before + END] === start && end - runs[before + POSITION]! <= runBytes) {
        runs[before + END] = end;
        runs[before + NEXT] = next;
        runs[before + SEAL] = sealed(runs[before + SEAL]!, batches, at);
      } else if (index === 0 || runs[before + END]! <= start) {
        this.#insert(index, [start, end, relativeFrom, next, sealed(0, batches, at)]);
      }
      relativeFrom = next;
    }
  }

  /** The first run that begins at this offset or later, and all that follow it without a gap. Take no more after a change. */
  *following(from: Offset): Generator<SoundRun> {
    const first = this.#countUpTo(FROM, from - this.#baseOffset - 1);
    for (let index = first; index < this.#count && (index === first || this.#isJoined(index)); index++) {
      yield {
        position: this.#field(index, POSITION),
        end: this.#field(index, END),
        from: (this.#baseOffset + this.#field(index, FROM)) as Offset,
        next: (this.#baseOffset + this.#field(index, NEXT)) as Offset,
        seal: this.#field(index, SEAL),
      };
    }
  }

  /** Whether each byte between the two positions belongs to a run. */
  covers(position: number, end: number): boolean {
    const [first, behind] = this.#within(position, end);
    if (first >= behind || this.#field(first, POSITION) > position || this.#field(behind - 1, END) < end) return false;
    for (let index = first + 1; index < behind; index++) if (!this.#isJoined(index)) return false;
    return true;
  }

  /** Drops the runs that have a byte between the two positions; without any, all. */
  forget(position = 0, end = Number.POSITIVE_INFINITY): void {
    this.#remove(...this.#within(position, end)); // bounded: a pair
  }

  /** Drops those among them of which a page has left the page cache: it would come back from the disk unchecked. */
  forgetAbsent(file: { readonly pages?: FilePages | undefined }, position: number, end: number): void {
    const [first, behind] = this.#within(position, end);
    if (first >= behind) return;
    if (!this.pool.isInUse) return this.#remove(first, behind);
    const { pages } = file;
    if (pages === undefined) return; // nothing of this file is ever sent unread
    const absent: [number, number][] = [];
    const search = (low: number, high: number): void => {
      const start = this.#field(low, POSITION);
      if (pages.has(start, this.#field(high - 1, END) - start)) return;
      const middle = (low + high) >>> 1;
      if (middle > low) {
        search(low, middle);
        search(middle, high);
      } else if (absent.at(-1)?.[1] === low) absent.at(-1)![1] = high;
      else absent.push([low, high]);
    };
    search(first, behind);
    for (const [low, high] of absent.reverse()) this.#remove(low, high);
  }

  /** Index of the first run that has a byte between the two positions, and of the one behind the last. */
  #within(position: number, end: number): [number, number] {
    return [this.#countUpTo(END, position), this.#countUpTo(POSITION, end - 1)];
  }

  #isJoined(index: number): boolean {
    return this.#field(index - 1, END) === this.#field(index, POSITION);
  }

  #field(index: number, field: number): number {
    return this.#runs[index * FIELDS + field]!;
  }

  /** Number of runs in which the field has this value at most. */
  #countUpTo(field: number, value: number): number {
    let low = 0;
    let high = this.#count;
    if (high > 0 && this.#field(high - 1, field) <= value) return high; // appends, and readers near the end
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#field(middle, field) <= value) low = middle + 1;
      else high = middle;
    }
    return low;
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

  #remove(first: number, behind: number): void {
    if (first >= behind) return;
    this.#runs.copyWithin(first * FIELDS, behind * FIELDS, this.#count * FIELDS);
    this.#count -= behind - first;
    if (this.#count > 0) return;
    this.#runs = NO_RUNS;
    this.pool.resized(this, 0);
  }
}

/**
 * Takes one more batch into the seal of a run, which begins as 0. The checksum of a batch covers neither its base offset nor
 * its leader epoch; the seal covers them, and the checksum.
 */
export function sealed(seal: number, batch: Buffer, at: number): number {
  const offset = baseOffset(batch, at);
  const withOffset = mixed(mixed(seal, offset / 2 ** 32), offset);
  return mixed(mixed(withOffset, leaderEpochOf(batch, at)), crcOf(batch, at));
}

/** With an odd factor, a change of one word always changes the outcome. */
function mixed(seal: number, word: number): number {
  return Math.imul(seal ^ word, 0x01000193) >>> 0;
}

/** What the runs of all segments in a directory share. Where they take too much memory, those that grew last stay. */
export class SoundRunsPool {
  readonly clock: Clock;
  /** Less is served from the batch cache. Undefined: everything is. */
  readonly regionBytesMin: number | undefined;
  /** A run grows no larger, but one of a single batch may be. */
  readonly runBytes: number | undefined;
  /** A consumer was to get a region. Until then the system is not asked about its page cache, which loads native code. */
  isInUse = false;
  readonly #bytesMax: number;
  #bytes = 0;
  readonly #sizes = new Map<SoundRuns, number>();

  constructor(clock: Clock, regionBytesMin: number | undefined, bytesMax: number) {
    this.clock = clock;
    this.regionBytesMin = regionBytesMin;
    this.runBytes = regionBytesMin && 2 * regionBytesMin;
    this.#bytesMax = bytesMax;
  }

  resized(runs: SoundRuns, bytes: number): void {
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
