import { decodeBatch, decodeControlRecord, isControl, isTransactional, producerIdOf } from '@moldau/records';

export const valueText = (value: Buffer | null): string => value?.toString('base64') ?? 'tombstone';

interface CommittedRecord {
  readonly value: string;
  visibility: 'visible' | 'open transaction' | 'never';
  /** Compaction may remove it, because it is a tombstone or its key has a newer record. */
  isObsolete: boolean;
}

/** Every record that one partition has ever committed, as a `read_committed` reader may see it. */
export class CommittedRecords {
  /** The highest log start offset that a leader has had. */
  deletedTo = 0;
  readonly #isCompacted: boolean;
  readonly #records = new Map<number, CommittedRecord>();
  readonly #newest = new Map<string, CommittedRecord>();
  /** The records of open transactions, by producer id. */
  readonly #open = new Map<number, CommittedRecord[]>();

  constructor(isCompacted: boolean) {
    this.#isCompacted = isCompacted;
  }

  /** Takes the next committed batch. */
  add(batch: Buffer): void {
    const visibility = isControl(batch) ? 'never' : isTransactional(batch) ? 'open transaction' : 'visible';
    const added = decodeBatch(batch).map(({ offset, key, value }) => {
      const record: CommittedRecord = { value: valueText(value), visibility, isObsolete: false };
      this.#records.set(offset, record);
      if (this.#isCompacted) this.#supersede(valueText(key), record, value === null);
      return record;
    });
    if (!isTransactional(batch)) return;
    const producerId = producerIdOf(batch);
    const open = this.#open.get(producerId) ?? [];
    if (!isControl(batch)) return void this.#open.set(producerId, [...open, ...added]);
    this.#open.delete(producerId);
    const isCommit = decodeControlRecord(batch)?.type === 'commit';
    for (const record of open) record.visibility = isCommit ? 'visible' : 'never';
  }

  /** Undefined for a marker, and for a record of an open or aborted transaction. */
  valueAt(offset: number): string | undefined {
    const record = this.#records.get(offset);
    return record?.visibility === 'visible' ? record.value : undefined;
  }

  /** Whether the offset is a marker or aborted, or may have been deleted or compacted away by now. */
  mayBeSkipped(offset: number): boolean {
    const record = this.#records.get(offset);
    return offset < this.deletedTo || record?.visibility === 'never' || record?.isObsolete === true;
  }

  #supersede(key: string, record: CommittedRecord, isTombstone: boolean): void {
    const previous = this.#newest.get(key);
    if (previous !== undefined) previous.isObsolete = true;
    record.isObsolete = isTombstone;
    this.#newest.set(key, record);
  }
}
