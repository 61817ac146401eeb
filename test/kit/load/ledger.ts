import type { ConsumerRecord, ProducerRecord } from '@moldau/client';

/** The size of a typical log line. */
const VALUE_BYTES = 100;

/** The value may be cut off after the record's number. */
export type LedgerRecord = Pick<ConsumerRecord, 'partition' | 'offset'> & { readonly value: unknown };

/** Tracks which numbered records of a topic were acknowledged, and checks what consumers receive. */
export class Ledger {
  readonly topic: string;
  readonly #partitions: number;
  readonly valueBytes: number;
  /** Set for a topic with transactions, whose markers leave gaps between the offsets. */
  hasMarkers = false;
  readonly #acknowledged = new Set<number>();
  #count = 0;

  constructor(topic: string, partitions: number, valueBytes = VALUE_BYTES) {
    this.topic = topic;
    this.#partitions = partitions;
    this.valueBytes = valueBytes;
  }

  get acknowledged(): number {
    return this.#acknowledged.size;
  }

  next(): ProducerRecord & { readonly number: number } {
    const number = this.#count++;
    return {
      number,
      topic: this.topic,
      partition: this.#partitionOf(number),
      value: `${number} `.padEnd(this.valueBytes, '.'),
    };
  }

  acknowledge(number: number): void {
    this.#acknowledged.add(number);
  }

  /**
   * Every acknowledged record must be present once, and unacknowledged ones may be. All must be in send order, at
   * consecutive offsets.
   */
  check(records: Iterable<LedgerRecord>): LedgerCheck {
    const missing = new Set(this.#acknowledged);
    const last = new Map<number, { number: number; offset: number }>();
    const wrong: string[] = [];
    for (const { partition, offset, value } of records) {
      const number = Number.parseInt(String(value), 10);
      const previous = last.get(partition);
      if (this.#partitionOf(number) !== partition) wrong.push(`record ${number} in partition ${partition}`);
      if (previous !== undefined && number <= previous.number)
        wrong.push(`record ${number} at ${partition}:${offset} after record ${previous.number}`);
      if (previous !== undefined && !this.hasMarkers && offset !== previous.offset + 1)
        wrong.push(`offset ${offset} after ${previous.offset} in partition ${partition}`);
      last.set(partition, { number, offset });
      missing.delete(number);
    }
    return { lost: [...missing], wrong };
  }

  #partitionOf(number: number): number {
    return number % this.#partitions;
  }
}

export interface LedgerCheck {
  /** The numbers of acknowledged records that are missing. */
  readonly lost: readonly number[];
  /** A description of each record that is duplicated, out of order or in the wrong partition. */
  readonly wrong: readonly string[];
}
