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

/** Of all partitions in which nothing was written, which may be most. */
const NONE: readonly EpochStart[] = [];

/** Which leader epoch wrote which part of a log (KIP-101). Epochs and offsets rise from entry to entry. */
export class LeaderEpochCache {
  #entries: readonly EpochStart[];

  constructor(entries: readonly EpochStart[] = NONE) {
    this.#entries = entries;
  }

  get latest(): LeaderEpoch {
    return this.#entries.at(-1)?.epoch ?? NO_EPOCH;
  }

  get entries(): readonly EpochStart[] {
    return this.#entries;
  }

  /** An epoch that is known, or older than the latest, changes nothing. */
  assign(epoch: LeaderEpoch, startOffset: Offset): void {
    if (epoch <= this.latest) return;
    // An epoch in which nothing was written leaves no trace, or two would claim one offset.
    this.truncateFromEnd(startOffset);
    this.#entries = [...this.#entries, { epoch, startOffset }];
  }

  /** Those of batches that follow at `endOffset`; answers where they end. */
  assignBatches(batches: Buffer, endOffset: Offset): Offset {
    let next = endOffset;
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      const isFirst = this.latest === NO_EPOCH;
      this.assign(leaderEpochOf(batches, at), isFirst ? next : (Math.max(baseOffset(batches, at), next) as Offset));
      next = nextOffset(batches, at);
    }
    return next;
  }

  /** The largest epoch up to the one asked for and where it ends. None is so old: NO_EPOCH, which ends where the first begins. */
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
    if (kept < this.#entries.length) this.#entries = this.#entries.slice(0, kept);
  }

  /** The epoch that holds the new start keeps its entry, moved up to it. */
  truncateFromStart(startOffset: Offset): void {
    const first = this.#entries.findLastIndex((entry) => entry.startOffset <= startOffset);
    if (first < 0) return;
    this.#entries = [{ epoch: this.#entries[first]!.epoch, startOffset }, ...this.#entries.slice(first + 1)];
  }

  clear(): void {
    this.#entries = NONE;
  }

  /** Kafka's `leader-epoch-checkpoint`: version, count, then a line for each entry. */
  encode(): Buffer {
    const lines = this.#entries.map(({ epoch, startOffset }) => `${epoch} ${startOffset}\n`);
    return Buffer.from(`0\n${lines.length}\n${lines.join('')}`);
  }

  /** Undefined for anything but a whole, ordered checkpoint. */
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
