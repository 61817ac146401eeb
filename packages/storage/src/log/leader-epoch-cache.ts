import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import { baseOffset, batchBytes, leaderEpochOf, nextOffset } from '@moldau/records';

export interface EpochStart {
  readonly epoch: LeaderEpoch;
  readonly startOffset: Offset;
}

export interface EpochEnd {
  readonly epoch: LeaderEpoch;
  readonly endOffset: Offset;
}

/** An empty list that all partitions without epochs share, to save memory. */
const NONE: readonly EpochStart[] = [];

/** Maps each leader epoch to its start offset in the log (KIP-101). Epochs and offsets both increase. */
export class LeaderEpochCache {
  #entries = NONE;
  /** Every append reads this, so it is kept apart from the list. */
  #latest = NO_EPOCH;

  constructor(entries: readonly EpochStart[] = NONE) {
    this.#replace(entries);
  }

  get latest(): LeaderEpoch {
    return this.#latest;
  }

  #replace(entries: readonly EpochStart[]): void {
    this.#entries = entries;
    this.#latest = entries.at(-1)?.epoch ?? NO_EPOCH;
  }

  get entries(): readonly EpochStart[] {
    return this.#entries;
  }

  /** Records the start offset of an epoch. Does nothing unless the epoch is newer than the latest. */
  assign(epoch: LeaderEpoch, startOffset: Offset): void {
    if (epoch <= this.latest) return;
    // Drop an epoch that wrote no records, or two epochs would start at the same offset.
    this.truncateFromEnd(startOffset);
    this.#replace([...this.#entries, { epoch, startOffset }]);
  }

  /** Records the epochs of batches that are appended at `endOffset`. Returns the new log end offset. */
  assignBatches(batches: Buffer, endOffset: Offset): Offset {
    let next = endOffset;
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      const isFirst = this.latest === NO_EPOCH;
      this.assign(leaderEpochOf(batches, at), isFirst ? next : (Math.max(baseOffset(batches, at), next) as Offset));
      next = nextOffset(batches, at);
    }
    return next;
  }

  /**
   * Returns the largest epoch that is at most `epoch`, with its end offset. If all epochs are newer, returns NO_EPOCH
   * with the start offset of the first.
   */
  endOffsetFor(epoch: LeaderEpoch, logEndOffset: Offset): EpochEnd {
    const above = this.#entries.findIndex((entry) => entry.epoch > epoch);
    if (above < 0) return { epoch: this.latest, endOffset: logEndOffset };
    return { epoch: this.#entries[above - 1]?.epoch ?? NO_EPOCH, endOffset: this.#entries[above]!.startOffset };
  }

  epochAt(offset: Offset): LeaderEpoch {
    return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch ?? NO_EPOCH;
  }

  truncateFromEnd(endOffset: Offset): void {
    const kept = this.#entries.findLastIndex((entry) => entry.startOffset < endOffset) + 1;
    if (kept < this.#entries.length) this.#replace(this.#entries.slice(0, kept));
  }

  /** Drops entries below the new log start offset. The epoch that contains that offset now starts there. */
  truncateFromStart(startOffset: Offset): void {
    const first = this.#entries.findLastIndex((entry) => entry.startOffset <= startOffset);
    if (first < 0) return;
    this.#replace([{ epoch: this.#entries[first]!.epoch, startOffset }, ...this.#entries.slice(first + 1)]);
  }

  clear(): void {
    this.#replace(NONE);
  }

  /** Encodes Kafka's `leader-epoch-checkpoint` file: the version, the count, then one line per entry. */
  encode(): Buffer {
    const lines = this.#entries.map(({ epoch, startOffset }) => `${epoch} ${startOffset}\n`);
    return Buffer.from(`0\n${lines.length}\n${lines.join('')}`);
  }

  /** Returns undefined if the checkpoint is incomplete, malformed or out of order. */
  static decode(bytes: Buffer): LeaderEpochCache | undefined {
    const [version, count, ...lines] = bytes.toString('latin1').trimEnd().split('\n');
    if (version !== '0' || Number(count) !== lines.length) return undefined;
    const entries: EpochStart[] = [];
    for (const line of lines) {
      const [epoch, startOffset] = line.split(' ').map(Number) as [LeaderEpoch, Offset];
      const before = entries.at(-1);
      if (!Number.isSafeInteger(epoch) || !Number.isSafeInteger(startOffset)) return undefined;
      if (before !== undefined && (before.epoch >= epoch || before.startOffset >= startOffset)) return undefined;
      entries.push({ epoch, startOffset });
    }
    return new LeaderEpochCache(entries);
  }
}
