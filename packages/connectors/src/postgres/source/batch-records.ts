import type { AnyProducerRecord } from '@moldau/client';
import { sizeOf } from '@moldau/client/internal';

/** Narrow rows grow tenfold in their records, and the runner never splits a batch. It must fit a commit under a quota. */
const BATCH_BYTES = 64 << 10;

/** Collects the encoded records of one batch. */
export class BatchRecords {
  readonly records: AnyProducerRecord[] = [];
  #bytes = 0;

  get isFull(): boolean {
    return this.#bytes >= BATCH_BYTES;
  }

  add(records: readonly AnyProducerRecord[]): void {
    for (const record of records) {
      this.records.push(record);
      this.#bytes += sizeOf(record);
    }
  }
}
