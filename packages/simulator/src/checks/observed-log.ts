import { firstIndex, type LeaderEpoch, type Offset } from '@moldau/core';
import { baseOffset, batchBytes, crcOf, leaderEpochOf, nextOffset } from '@moldau/records';

/** What a check can read from the log of a partition or of the metadata quorum. */
export interface InspectedLog {
  /** Increases whenever records are removed from the log. */
  readonly generation: number;
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  readonly writtenOffset: Offset;
  readonly flushedOffset: Offset;
  /** Compaction may have removed records below this offset. */
  readonly gapsBelow: Offset;
  endOffsetForEpoch(epoch: LeaderEpoch): { readonly epoch: LeaderEpoch; readonly endOffset: Offset };
  /** Returns whole batches starting at `from`, or undefined if they are not in memory. */
  read(from: Offset, maxBytes: number): Buffer | undefined;
}

/**
 * A summary of one batch. `digest` is a hash of the whole log up to the end of that batch, so equal digests mean equal
 * logs. It is undefined if the earlier contents are unknown.
 */
export interface Mark {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly epoch: LeaderEpoch;
  readonly digest: number | undefined;
}

/** The digests seen on any replica of one partition, by epoch and end offset. They outlive the deletion of records. */
export class Digests {
  readonly #known = new Map<string, number>();
  /** The epochs in `#known`. After a recovery of the quorum, the numbers between them are too many to try. */
  readonly epochs = new Set<LeaderEpoch>();
  /** The digests of the committed log, by end offset. */
  readonly committed = new Map<Offset, number | undefined>();
  /** The batches as they were written, before any compaction. */
  readonly #batches: Map<string, Buffer> | undefined;
  /** False if a digest covers only its own batch, because the log may begin at an offset that no replica has reached. */
  readonly isChained: boolean;

  constructor({ keepsBatches = false, isChained = true } = {}) {
    this.isChained = isChained;
    if (keepsBatches) this.#batches = new Map();
  }

  find(epoch: LeaderEpoch, endOffset: Offset): number | undefined {
    return this.#known.get(`${epoch} ${endOffset}`);
  }

  add({ epoch, endOffset, digest }: Mark, batches: Buffer, at: number): void {
    if (digest === undefined) return;
    this.#known.set(`${epoch} ${endOffset}`, digest);
    this.epochs.add(epoch);
    this.#batches?.set(`${epoch} ${endOffset}`, Buffer.from(batches.subarray(at, at + batchBytes(batches, at))));
  }

  /** Copies the selected digests of a history that this one continues. */
  inherit(former: Digests, selects: (epoch: LeaderEpoch, endOffset: Offset) => boolean): void {
    for (const [key, digest] of former.#known) {
      const [epoch, endOffset] = key.split(' ').map(Number);
      if (this.#known.has(key) || !selects(epoch as LeaderEpoch, endOffset as Offset)) continue;
      this.#known.set(key, digest);
      this.epochs.add(epoch as LeaderEpoch);
    }
  }

  batchAt({ epoch, endOffset }: Mark): Buffer | undefined {
    return this.#batches?.get(`${epoch} ${endOffset}`);
  }
}

/** Follows one replica's log, batch by batch. */
export class ObservedLog {
  readonly log: InspectedLog;
  /** One mark per batch, in ascending order. */
  readonly marks: Mark[] = [];
  readonly #digests: Digests;
  #generation: number;

  #mismatch: Mark | undefined;

  /** `stored` contains the batches that were on disk at startup, which `log.read` may be unable to return. */
  constructor(log: InspectedLog, digests: Digests, stored: Buffer = Buffer.alloc(0)) {
    this.log = log;
    this.#digests = digests;
    this.#generation = log.generation;
    this.#take(stored);
  }

  /** Reads new batches. Returns the first mark that differs from another replica's at the same epoch and offset. */
  update(): Mark | undefined {
    const { log } = this;
    if (log.generation !== this.#generation) this.#forgetWhatIsGone();
    for (let from = this.#end; from < log.endOffset; from = this.#end) {
      const batches = log.read(from, 1 << 20);
      if (batches === undefined || batches.length === 0) break;
      this.#take(batches);
    }
    const mismatch = this.#mismatch;
    this.#mismatch = undefined;
    return mismatch;
  }

  /** Whether the log was appended to or truncated since the last `update`. */
  get isBehind(): boolean {
    return this.log.generation !== this.#generation || this.log.endOffset !== this.#end;
  }

  get #end(): Offset {
    return this.marks.at(-1)?.endOffset ?? this.log.startOffset;
  }

  #take(batches: Buffer): void {
    const last = this.marks.at(-1);
    let digest = last === undefined ? this.#digestAtStart() : last.digest;
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      const [epoch, endOffset] = [leaderEpochOf(batches, at), nextOffset(batches, at)];
      if (endOffset <= this.#end) continue;
      const known = this.#digests.find(epoch, endOffset);
      // There can be a gap before this batch, because a segment is missing or the log starts inside the batch. The
      // digest is then taken from the other replicas.
      const follows = baseOffset(batches, at) === this.#end || !this.#digests.isChained;
      if (!this.#digests.isChained) digest = 0;
      // Replicas compact independently, so the bytes of compacted batches may differ and are not hashed.
      const isCompacted = baseOffset(batches, at) < this.log.gapsBelow;
      digest =
        digest === undefined || !follows || isCompacted
          ? known
          : mix(mix(mix(digest, epoch), endOffset), crcOf(batches, at));
      const mark: Mark = { baseOffset: baseOffset(batches, at), endOffset, epoch, digest };
      this.marks.push(mark);
      if (known === undefined) this.#digests.add(mark, batches, at);
      else if (known !== digest) this.#mismatch ??= mark;
    }
  }

  /** Returns the mark at exactly this offset, or undefined inside a batch or outside the log. */
  markAt(endOffset: Offset): Mark | undefined {
    const mark = this.marks[firstIndex(0, this.marks.length, (index) => this.marks[index]!.endOffset >= endOffset)];
    return mark?.endOffset === endOffset ? mark : undefined;
  }

  /** Returns the batch as it was written, or undefined if batches are not kept for this partition. */
  batchAt(mark: Mark): Buffer | undefined {
    return this.#digests.batchAt(mark);
  }

  /** Returns the marks whose end offsets lie in (from, to]. */
  between(from: Offset, to: Offset): Mark[] {
    const marks: Mark[] = [];
    for (let index = this.marks.length - 1; index >= 0; index--) {
      const mark = this.marks[index] as Mark;
      if (mark.endOffset <= from) break;
      if (mark.endOffset <= to) marks.unshift(mark);
    }
    return marks;
  }

  /** A log that does not start at offset 0 continues from the digest that other replicas have at its start offset. */
  #digestAtStart(): number | undefined {
    const { startOffset } = this.log;
    if (startOffset === 0) return 0;
    const first = this.#firstEpoch();
    const within = this.#digests.find(first, startOffset);
    if (within !== undefined) return within;
    // A batch of an earlier epoch that ended here may have been truncated since. With several candidates, the log
    // continues the one that was committed.
    const earlier = [...this.#digests.epochs].filter((epoch) => epoch < first);
    const known = earlier.flatMap((epoch) => this.#digests.find(epoch, startOffset) ?? []);
    return known.length === 1 ? known[0] : this.#digests.committed.get(startOffset);
  }

  /** The leader epoch of the oldest remaining batch. */
  #firstEpoch(): LeaderEpoch {
    const upTo = (epoch: number) => this.log.endOffsetForEpoch(epoch as LeaderEpoch).epoch;
    let first = upTo(Number.MAX_SAFE_INTEGER);
    for (let earlier = upTo(first - 1); earlier >= 0 && earlier < first; earlier = upTo(first - 1)) first = earlier;
    return Math.max(first, 0) as LeaderEpoch;
  }

  /** Drops the marks of removed batches. A batch remains if both the log and its epoch still reach its end. */
  #forgetWhatIsGone(): void {
    this.#generation = this.log.generation;
    for (let mark = this.marks.at(-1); mark !== undefined; mark = this.marks.at(-1)) {
      const end = this.log.endOffsetForEpoch(mark.epoch);
      const reaches = Math.min(end.endOffset, this.log.endOffset) >= mark.endOffset;
      if (end.epoch === mark.epoch && reaches && this.log.startOffset < mark.endOffset) return;
      this.marks.pop();
    }
  }
}

function mix(digest: number, value: number): number {
  const mixed = Math.imul(digest ^ value, 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
}
