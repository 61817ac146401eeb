import { fail } from '../../checks/violation.ts';
import { decoded, type LifeHistory, type LifePartition, labelOf, type SeenRecord } from './life-history.ts';

/** Checks that one reader gets the visible records of each partition once and in order, from the beginning. */
export class ReadProgress {
  readonly #history: LifeHistory;
  readonly #check: { readonly name: string; compared: number };
  readonly #reader: string;
  readonly #next = new Map<LifePartition, number>();

  constructor(history: LifeHistory, check: { readonly name: string; compared: number }, reader: string) {
    this.#history = history;
    this.#check = check;
    this.#reader = reader;
  }

  /** Returns the record's partition. Of a deleted topic, a reader may get any committed record. */
  received(record: SeenRecord): LifePartition | undefined {
    const partition = this.#history.received(this.#reader, record);
    if (partition === undefined || !this.#history.exists(partition)) return undefined;
    const { offset } = record;
    this.#check.compared++;
    if (offset < (this.#next.get(partition) ?? 0))
      fail(this.#check, `${this.#reader} gets offset ${offset} of ${labelOf(partition)} again, or out of order`);
    this.passed(partition, offset);
    this.#next.set(partition, offset + 1);
    return partition;
  }

  /** The reader has gone on to this offset. */
  passed(partition: LifePartition, offset: number): void {
    const missing = this.missing(partition, offset);
    if (missing !== undefined) fail(this.#check, `${this.#reader} skips ${missing}, and is at offset ${offset}`);
  }

  /** Describes the first record below `endOffset` that the reader has yet to get. */
  missing(partition: LifePartition, endOffset = partition.endOffset): string | undefined {
    for (let offset = this.#next.get(partition) ?? 0; offset < endOffset; offset++) {
      if (partition.records.mayBeSkipped(offset)) continue;
      const value = decoded(partition.records.at(offset)!);
      const isAmbiguous = this.#history.holdersOf({ ...partition, offset, value }).length > 1;
      if (!isAmbiguous) return `'${value}' at offset ${offset} of ${labelOf(partition)}`;
    }
    return undefined;
  }
}
