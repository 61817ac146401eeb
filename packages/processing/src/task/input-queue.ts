import type { ConsumerRecord } from '@moldau/client';
import { RECORD_OBJECT_BYTES, sizeOf } from '@moldau/client/internal';

/** The polled records of a partition, or those of one of its senders. They stay until a commit, so a rewind needs no fetch. */
export class InputQueue {
  /** The queue has received all its records below this offset. */
  readTo: number;
  /** It is short, and the task cannot continue without its next record. */
  isAwaited = false;
  /** The number and size of the records that are processed but not committed. */
  taken = 0;
  takenBytes = 0;
  #records: ConsumerRecord[] = [];
  #bytes = 0;

  /** Its reader needs to see this much memory of waiting records, unless the partition ends before. */
  readonly lookAheadBytes: number;

  constructor(offset: number, lookAheadBytes: number) {
    this.lookAheadBytes = lookAheadBytes;
    this.readTo = offset;
  }

  get next(): ConsumerRecord | undefined {
    return this.#records[this.taken];
  }

  /** The offset at which processing continues. */
  get offset(): number {
    return this.next?.offset ?? this.readTo;
  }

  get records(): readonly ConsumerRecord[] {
    return this.#records;
  }

  /** The number of records that are not processed yet. */
  get waiting(): number {
    return this.#records.length - this.taken;
  }

  /** Their memory. */
  get waitingBytes(): number {
    return this.#bytes - this.takenBytes + this.waiting * RECORD_OBJECT_BYTES;
  }

  get isShort(): boolean {
    return this.waiting === 0 || this.waitingBytes < this.lookAheadBytes;
  }

  add(record: ConsumerRecord): void {
    this.#records.push(record);
    this.#bytes += sizeOf(record);
    this.readTo = record.offset + 1;
  }

  take(): void {
    this.takenBytes += sizeOf(this.#records[this.taken++]!);
  }

  /** Forgets the newer half of the waiting records, but does not become short. Returns whether there were any to forget. */
  dropHalf(): boolean {
    let end = this.taken;
    for (let bytes = 0; bytes < this.lookAheadBytes && end < this.#records.length; end++)
      bytes += RECORD_OBJECT_BYTES + sizeOf(this.#records[end]!);
    const dropped = this.#records.splice(Math.max(end, this.taken + Math.ceil(this.waiting / 2)));
    for (const record of dropped) this.#bytes -= sizeOf(record);
    this.readTo = dropped[0]?.offset ?? this.readTo;
    return dropped.length > 0;
  }

  commit(): void {
    if (this.taken === 0) return;
    this.#records = this.#records.slice(this.taken);
    this.#bytes -= this.takenBytes;
    this.rewind();
  }

  rewind(): void {
    this.taken = this.takenBytes = 0;
  }
}
