import { decodeBatch, decodeControlRecord, isControl, isTransactional, producerIdOf } from '@moldau/records';

export const valueText = (value: Buffer | null): string => value?.toString('base64') ?? 'tombstone';

export interface CommittedRecord {
  readonly offset: number;
  readonly key: string;
  readonly value: string;
  visibility: 'visible' | 'open transaction' | 'never';
  /** Compaction may remove it, because it is a tombstone or its key has a newer visible record. */
  isObsolete: boolean;
}

/** Every record that one partition has ever committed, as a `read_committed` reader may see it. */
export class CommittedRecords {
  /** The highest log start offset that a leader has had. */
  deletedTo = 0;
  /** Whether the topic is compacted, or once was. */
  isCompacted: boolean;
  readonly #records = new Map<number, CommittedRecord>();
  readonly #newest = new Map<string, CommittedRecord>();
  /** The records of open transactions, by producer id. */
  readonly #open = new Map<number, CommittedRecord[]>();

  constructor(isCompacted: boolean) {
    this.isCompacted = isCompacted;
  }

  /** Begins with the records that another partition has below `endOffset`, as a restored partition does. */
  inherit(original: CommittedRecords, endOffset: number): void {
    this.isCompacted = original.isCompacted;
    for (const [offset, record] of original.#records) if (offset < endOffset) this.#records.set(offset, record);
  }

  /** Takes the next committed batch. Returns the records that it makes visible. */
  add(batch: Buffer): readonly CommittedRecord[] {
    const visibility = isControl(batch) ? 'never' : 'open transaction';
    const added = decodeBatch(batch).map(({ offset, key, value }): CommittedRecord => {
      return { offset, key: valueText(key), value: valueText(value), visibility, isObsolete: value === null };
    });
    for (const record of added) this.#records.set(record.offset, record);
    if (!isTransactional(batch)) return this.#show(added);
    const producerId = producerIdOf(batch);
    const open = this.#open.get(producerId) ?? [];
    if (isControl(batch)) {
      this.#open.delete(producerId);
      if (decodeControlRecord(batch)?.type === 'commit') return this.#show(open);
      for (const record of open) record.visibility = 'never';
    } else this.#open.set(producerId, [...open, ...added]);
    return [];
  }

  at(offset: number): CommittedRecord | undefined {
    return this.#records.get(offset);
  }

  /** Undefined for a marker, and for a record of an open or aborted transaction. */
  valueAt(offset: number): string | undefined {
    const record = this.#records.get(offset);
    return record?.visibility === 'visible' ? record.value : undefined;
  }

  /** Whether the offset is a marker or aborted, or may have been deleted or compacted away by now. */
  mayBeSkipped(offset: number): boolean {
    const record = this.#records.get(offset);
    const isObsolete = this.isCompacted && record?.isObsolete === true;
    return offset < this.deletedTo || record?.visibility === 'never' || isObsolete;
  }

  #show(records: readonly CommittedRecord[]): readonly CommittedRecord[] {
    for (const record of records) {
      record.visibility = 'visible';
      const other = this.#newest.get(record.key);
      // A transaction may commit after a later record of the same key.
      const [older, newer] = other !== undefined && other.offset > record.offset ? [record, other] : [other, record];
      if (older !== undefined) older.isObsolete = true;
      this.#newest.set(record.key, newer);
    }
    return records;
  }
}
