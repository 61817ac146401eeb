import { firstIndex, type Offset, type ProducerId } from '@moldau/core';
import { readInt64, writeInt64 } from '@moldau/records';

export interface AbortedTransaction {
  readonly producerId: ProducerId;
  readonly firstOffset: Offset;
  /** The offset of the abort marker. */
  readonly lastOffset: Offset;
  /** The last stable offset after the abort. No transaction that ended later has a record below it. */
  readonly lastStableOffset: Offset;
}

/** An entry of Kafka's `.txnindex` file: version 0 as an int16, then the four fields as int64. */
const ENTRY_BYTES = 34;
const LAST_OFFSET = 18;
const FIRST_ENTRIES = 4;
const NOTHING: Buffer = Buffer.alloc(0);

/** The transactions whose abort markers are in one segment, in the order of the markers. */
export class TransactionIndex {
  #entries = NOTHING;
  #count = 0;
  #earliest = Number.POSITIVE_INFINITY as Offset;

  get bytes(): number {
    return this.#count * ENTRY_BYTES;
  }

  /** The lowest first offset of the transactions, or infinity if there are none. */
  get earliest(): Offset {
    return this.#earliest;
  }

  add({ producerId, firstOffset, lastOffset, lastStableOffset }: AbortedTransaction): void {
    const at = this.bytes;
    if (at === this.#entries.length) {
      const grown = Buffer.alloc(Math.max(FIRST_ENTRIES, this.#count) * 2 * ENTRY_BYTES);
      this.#entries.copy(grown);
      this.#entries = grown;
    }
    writeInt64(this.#entries, producerId, at + 2);
    writeInt64(this.#entries, firstOffset, at + 10);
    writeInt64(this.#entries, lastOffset, at + LAST_OFFSET);
    writeInt64(this.#entries, lastStableOffset, at + 26);
    this.#count++;
    if (firstOffset < this.#earliest) this.#earliest = firstOffset;
  }

  /** The transactions that ended at or after `from` and started before `upTo`. */
  *within(from: Offset, upTo: Offset): Generator<AbortedTransaction> {
    if (this.#earliest >= upTo) return;
    for (let i = this.#countBelow(from); i < this.#count; i++) {
      const transaction = this.#entry(i);
      if (transaction.firstOffset < upTo) yield transaction;
      if (transaction.lastStableOffset >= upTo) return;
    }
  }

  entries(): AbortedTransaction[] {
    return Array.from({ length: this.#count }, (_, index) => this.#entry(index));
  }

  /** Removes the transactions whose markers are at or above this offset. */
  truncate(offset: Offset): void {
    const count = this.#countBelow(offset);
    if (count === this.#count) return;
    this.#count = count;
    this.#findEarliest();
  }

  encode(): Buffer {
    return Buffer.from(this.#entries.subarray(0, this.bytes));
  }

  static decode(bytes: Buffer): TransactionIndex {
    const index = new TransactionIndex();
    index.#entries = bytes;
    index.#count = Math.floor(bytes.length / ENTRY_BYTES);
    index.#findEarliest();
    return index;
  }

  #findEarliest(): void {
    this.#earliest = Number.POSITIVE_INFINITY as Offset;
    for (let i = 0; i < this.#count; i++) {
      const { firstOffset } = this.#entry(i);
      if (firstOffset < this.#earliest) this.#earliest = firstOffset;
    }
  }

  #entry(index: number): AbortedTransaction {
    const at = index * ENTRY_BYTES;
    return {
      producerId: readInt64(this.#entries, at + 2) as ProducerId,
      firstOffset: readInt64(this.#entries, at + 10) as Offset,
      lastOffset: readInt64(this.#entries, at + LAST_OFFSET) as Offset,
      lastStableOffset: readInt64(this.#entries, at + 26) as Offset,
    };
  }

  /** The number of entries whose markers are below this offset. */
  #countBelow(offset: Offset): number {
    return firstIndex(0, this.#count, (index) => readInt64(this.#entries, index * ENTRY_BYTES + LAST_OFFSET) >= offset);
  }
}
