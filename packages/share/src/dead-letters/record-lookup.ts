import { type Hold, MoldauError, pushAll, releaseAll } from '@moldau/core';
import { baseOffset, type DecodedRecord, decodeBatch, lastOffset } from '@moldau/records';
import type { SharedLog } from '../partition/shared-log.ts';

export const DELETED = 'retention or compaction has removed it';
export const CORRUPT = 'it is corrupt';

/** Finds records by ascending offsets, and decodes each batch once. The records are valid until `release`. */
export class RecordLookup {
  readonly #log: SharedLog;
  readonly #holds: Hold[] = [];
  #batch: { readonly lastOffset: number; readonly records: ReadonlyMap<number, DecodedRecord> | undefined } | undefined;

  constructor(log: SharedLog) {
    this.#log = log;
  }

  /** Returns the record, or why there is none, or undefined if it must be loaded or downloaded first. */
  find(offset: number): DecodedRecord | string | undefined {
    const log = this.#log;
    if (offset < log.startOffset) return DELETED;
    if (this.#batch === undefined || this.#batch.lastOffset < offset) {
      const read = log.read(offset, 1, false);
      if (read.kind !== 'served' || (log.isRemote(offset) && read.next <= offset)) return undefined;
      pushAll(this.#holds, read.holds ?? []);
      const [batch] = read.batches;
      if (batch === undefined || baseOffset(batch) > offset) return DELETED;
      this.#batch = { lastOffset: lastOffset(batch), records: recordsOf(batch) };
    }
    return this.#batch.records === undefined ? CORRUPT : (this.#batch.records.get(offset) ?? DELETED);
  }

  release(): void {
    releaseAll(this.#holds);
  }
}

function recordsOf(batch: Buffer): ReadonlyMap<number, DecodedRecord> | undefined {
  try {
    return new Map(decodeBatch(batch).map((record) => [record.offset, record]));
  } catch (error) {
    if (error instanceof MoldauError) return undefined;
    throw error;
  }
}
