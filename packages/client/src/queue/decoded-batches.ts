import { memoryBytesOf } from '../consumer/record-memory.ts';
import type { ConsumerRecord } from '../record.ts';

interface Entry {
  /** The batch's header, which has its offsets, its leader epoch and its checksum. */
  readonly header: Buffer;
  readonly records: readonly ConsumerRecord[];
  readonly bytes: number;
}

/**
 * The last compressed batch of each partition, decoded. A broker sends the whole batch with every delivery of some of
 * its records.
 */
export class DecodedBatches {
  /** The oldest is first. */
  readonly #entries = new Map<object, Entry>();
  readonly #maxBytes: number;
  #bytes = 0;

  /** `maxBytes` limits all partitions together. A single larger batch is still kept. */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get(partition: object, header: Buffer): readonly ConsumerRecord[] | undefined {
    const entry = this.#entries.get(partition);
    return entry?.header.equals(header) ? entry.records : undefined;
  }

  set(partition: object, header: Buffer, records: readonly ConsumerRecord[]): void {
    this.delete(partition);
    const bytes = records.reduce((sum, record) => sum + memoryBytesOf(record), 0);
    for (const oldest of this.#entries.keys()) {
      if (this.#bytes + bytes <= this.#maxBytes) break;
      this.delete(oldest);
    }
    this.#entries.set(partition, { header: Buffer.from(header), records, bytes });
    this.#bytes += bytes;
  }

  delete(partition: object): void {
    this.#bytes -= this.#entries.get(partition)?.bytes ?? 0;
    this.#entries.delete(partition);
  }
}
