import { isDeepStrictEqual } from 'node:util';
import { type LeaderEpoch, MoldauError, NO_EPOCH } from '@moldau/core';
import {
  baseOffset,
  crcOf,
  decodeBatch,
  isControl,
  keyBytes,
  lastOffset,
  leaderEpochOf,
  scanKeys,
} from '@moldau/records';
import { BatchCursor, InvalidBatchError, type ReadBatches } from './batch-cursor.ts';
import type { Side, UnmatchedKeys } from './unmatched-keys.ts';

export interface ComparedLogs {
  readonly local: ReadBatches;
  readonly source: ReadBatches;
  /** Either side may lack records that the other has. */
  readonly isCompacted: boolean;
}

export interface Difference {
  readonly offset: number;
  readonly message: string;
}

/** Compares a range of a mirror partition with the source, batch by batch (MI1). Leader epochs and empty batches may differ. */
export class LogComparison {
  difference: Difference | undefined;
  /** The difference is a damaged batch of the source, which shows nothing about the log here. */
  isSourceCorrupt = false;
  /** The end of the last batch in which both sides have equal records, or -1. */
  matchedEnd = -1;
  /** The leader epoch that the source has for that batch. */
  matchedSourceEpoch: LeaderEpoch = NO_EPOCH;
  readonly #local: BatchCursor;
  readonly #source: BatchCursor;
  readonly #isCompacted: boolean;
  readonly #keys: UnmatchedKeys | undefined;

  constructor({ local, source, isCompacted }: ComparedLogs, from: number, to: number, keys?: UnmatchedKeys) {
    this.#local = new BatchCursor(local, 'here', from, to);
    this.#source = new BatchCursor(source, 'on the source', from, to);
    this.#isCompacted = isCompacted;
    this.#keys = keys;
  }

  get position(): number {
    return Math.min(this.#local.position, this.#source.position);
  }

  get bytes(): number {
    return this.#local.bytes;
  }

  /** Compares until the end or the first difference, and then returns true. Before each read, `pauses` can end the call. */
  async run(pauses: () => boolean = () => false): Promise<boolean> {
    const [local, source] = [this.#local, this.#source];
    try {
      while (this.difference === undefined) {
        const reader = [local, source].find(({ needsRead }) => needsRead);
        if (reader !== undefined && pauses()) return false;
        if (reader !== undefined) await reader.read();
        else if (local.head === undefined && source.head === undefined) break;
        else this.#step(local.head, source.head);
      }
    } catch (error) {
      const offset = this.position;
      this.isSourceCorrupt = error instanceof InvalidBatchError && error.corruptIn === this.#source;
      if (error instanceof InvalidBatchError) this.difference = { offset: error.offset, message: error.message };
      else if (error instanceof MoldauError)
        this.difference = { offset, message: `the batch at offset ${offset} cannot be decoded: ${error.message}` };
      else throw error;
    }
    return true;
  }

  #step(ours: Buffer | undefined, theirs: Buffer | undefined): void {
    if (theirs === undefined || (ours !== undefined && lastOffset(ours) < baseOffset(theirs)))
      return this.#skipUnmatched('here', this.#local);
    if (ours === undefined || lastOffset(theirs) < baseOffset(ours))
      return this.#skipUnmatched('on the source', this.#source);
    const offset = Math.min(baseOffset(ours), baseOffset(theirs));
    // Compaction keeps the first and last offset of a batch.
    const isSameRange = baseOffset(ours) === baseOffset(theirs) && lastOffset(ours) === lastOffset(theirs);
    if (isSameRange && crcOf(ours) === crcOf(theirs) && ours.length === theirs.length) this.#passEqual(ours);
    else if (isSameRange && this.#isCompacted) this.#compareRecords(ours, theirs);
    else this.difference = { offset, message: `the batch at offset ${offset} has other contents on the source` };
    if (this.difference !== undefined) return;
    if (this.matchedEnd > offset) this.matchedSourceEpoch = leaderEpochOf(theirs);
    this.#local.advance();
    this.#source.advance();
  }

  #passEqual(batch: Buffer): void {
    const keys = this.#keys;
    this.matchedEnd = lastOffset(batch) + 1;
    if (isControl(batch)) keys?.onMarker(batch);
    else if (keys?.isEmpty === false) scanKeys(batch, 0, (_offset, key) => keys.onBothSides(keyBytes(key)));
  }

  #skipUnmatched(side: Side, cursor: BatchCursor): void {
    const batch = cursor.head!;
    const offset = baseOffset(batch);
    if (!this.#isCompacted) {
      this.difference = { offset, message: `the batch at offset ${offset} exists only ${side}` };
      return;
    }
    if (isControl(batch)) this.#keys?.onMarker(batch);
    else if (this.#keys !== undefined)
      for (const record of decodeBatch(batch)) this.#keys.onOneSide(side, batch, record);
    cursor.advance();
  }

  #compareRecords(ours: Buffer, theirs: Buffer): void {
    const [local, source] = [decodeBatch(ours), decodeBatch(theirs)];
    const keys = isControl(ours) ? undefined : this.#keys;
    let hasMatch = false;
    for (let [i, j] = [0, 0]; i < local.length || j < source.length;) {
      const [one, other] = [local[i], source[j]];
      if (other === undefined || (one !== undefined && one.offset < other.offset)) {
        keys?.onOneSide('here', ours, one!);
        i++;
      } else if (one === undefined || other.offset < one.offset) {
        keys?.onOneSide('on the source', theirs, other);
        j++;
      } else if (isDeepStrictEqual(one, other)) {
        keys?.onBothSides(one.key);
        [i, j, hasMatch] = [i + 1, j + 1, true];
      } else {
        const message = `the record at offset ${one.offset} has other contents on the source`;
        this.difference = { offset: one.offset, message };
        return;
      }
    }
    if (isControl(ours)) this.#keys?.onMarker(ours);
    if (hasMatch) this.matchedEnd = lastOffset(ours) + 1;
  }
}
