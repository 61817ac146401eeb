import type { ConsumerRecord } from '../record.ts';

interface Entry {
  /** The batch's header, which has its offsets, its leader epoch and its checksum. */
  readonly header: Buffer;
  readonly records: readonly ConsumerRecord[];
  readonly bytes: number;
}

/** The most memory that a worker spends on decoded batches, however many partitions it reads. */
const BYTES_MAX = 16 * 1024 * 1024;
/** An estimate of the objects of one decoded record. */
const RECORD_OVERHEAD_BYTES = 300;

/**
 * The last compressed batch of each partition, decoded. A broker sends the whole batch with every delivery of some of
 * its records.
 */
export class DecodedBatches {
  /** The oldest is first. */
  readonly #entries = new Map<object, Entry>();
  #bytes = 0;

  get(partition: object, header: Buffer): readonly ConsumerRecord[] | undefined {
    const entry = this.#entries.get(partition);
    return entry?.header.equals(header) ? entry.records : undefined;
  }

  set(partition: object, header: Buffer, records: readonly ConsumerRecord[]): void {
    this.delete(partition);
    const bytes = payloadBytes(records) + records.length * RECORD_OVERHEAD_BYTES;
    for (const oldest of this.#entries.keys()) {
      if (this.#bytes + bytes <= BYTES_MAX) break;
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

/** Copies records into memory of their own, so that they do not keep their whole batch alive. */
export function copyRecords(records: readonly ConsumerRecord[]): ConsumerRecord[] {
  const memory = Buffer.allocUnsafeSlow(payloadBytes(records)); // A slice of Node's buffer pool would retain the pool.
  let end = 0;
  const copy = (bytes: Buffer | null) => {
    if (bytes === null) return null;
    end += bytes.copy(memory, end);
    return memory.subarray(end - bytes.length, end);
  };
  return records.map((record) => ({
    ...record,
    key: copy(record.key),
    value: copy(record.value),
    headers: record.headers.map(([name, value]) => [name, copy(value)] as const),
  }));
}

function payloadBytes(records: readonly ConsumerRecord[]): number {
  let bytes = 0;
  for (const { key, value, headers } of records) {
    bytes += (key?.length ?? 0) + (value?.length ?? 0);
    for (const [, content] of headers) bytes += content?.length ?? 0;
  }
  return bytes;
}
