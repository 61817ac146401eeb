import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, ConsumerRecord } from '@moldau/client';

/** A record as it was acknowledged to the producer, or as a reader found it. */
export interface KeyedRecord {
  readonly offset: number;
  /** The record's position among all produced records, or -1 for a tombstone. */
  readonly number: number;
}

export interface LoadOptions {
  readonly topic: string;
  readonly keys: number;
  readonly valueBytes: number;
}

const RECORDS_AT_ONCE = 2000;
/** Every fifth record is a tombstone. */
const DELETES_EVERY = 5;
const POLL_MS = 500;

/** Produces records with random keys to a compacted topic, and tracks which of them must survive compaction. */
export class KeyedLoad {
  bytes = 0;
  readonly #cluster: Cluster;
  readonly #options: LoadOptions;
  /** For each key: the last record that was sent, and the last one that was acknowledged. */
  readonly #sent = new Map<string, number>();
  readonly #newest = new Map<string, KeyedRecord & { readonly sent: number }>();
  #records = 0;

  constructor(cluster: Cluster, options: LoadOptions) {
    this.#cluster = cluster;
    this.#options = options;
  }

  get records(): number {
    return this.#records;
  }

  /** Produces until `isOver`. It does not pause between batches while `isLate`. */
  async write(isOver: () => boolean, isLate: () => boolean): Promise<void> {
    const { topic, keys, valueBytes } = this.#options;
    await using producer = this.#cluster.producer({ deliveryTimeoutMs: 300_000 });
    while (!isOver()) {
      const batch = Array.from({ length: RECORDS_AT_ONCE }, () => {
        const number = this.#records++;
        const key = `key-${Math.floor(Math.random() * keys)}`;
        this.#sent.set(key, number);
        const isDeletion = number % DELETES_EVERY === 0;
        return { number, isDeletion, key, value: isDeletion ? null : `${number} `.padEnd(valueBytes, 'x') };
      });
      const acknowledged = await producer.sendMany(batch.map(({ key, value }) => ({ topic, key, value })));
      batch.forEach(({ key, number, isDeletion, value }, i) => {
        this.#newest.set(key, { offset: acknowledged[i]!.offset, number: isDeletion ? -1 : number, sent: number });
        this.bytes += key.length + (value?.length ?? 0);
      });
      if (!isLate()) await sleep(100);
    }
  }

  /** Reads and checks the whole topic repeatedly until `isOver`. Resolves to the number of passes. */
  async readAlong(isOver: () => boolean): Promise<number> {
    let times = 0;
    for (; !isOver(); times++) {
      const before = new Map(this.#newest);
      const found = await this.read();
      // Skip the keys with a newer record in flight, because the reader may have seen either value.
      for (const [key, { sent }] of before) if (this.#sent.get(key) !== sent) before.delete(key);
      checkLatest(before, found, 'a reader during the compaction');
    }
    return times;
  }

  /** Consumes the topic from the start, and returns the latest record of each key. */
  async read(): Promise<Map<string, KeyedRecord>> {
    const { topic } = this.#options;
    const [described] = (await this.#cluster.admin.metadata({ topics: [topic] })).topics;
    const partitions = described!.partitions.map(({ partition }) => ({ topic, partition, at: 'end' as const }));
    const ends = await this.#cluster.admin.listOffsets(partitions);
    const last = new Map<string, KeyedRecord>();
    await using consumer = this.#cluster.consumer({ topics: [topic], from: 'beginning' });
    while (ends.some(({ partition, offset }) => (consumer.position({ topic, partition }) ?? 0) < offset))
      for (const record of await consumer.poll({ timeoutMs: POLL_MS })) keepLatest(last, record);
    return last;
  }

  /**
   * Throws if a record is missing, or is not at its acknowledged offset. Returns the number of keys that have a value.
   */
  check(found: ReadonlyMap<string, KeyedRecord>, reader: string): number {
    return checkLatest(this.#newest, found, reader);
  }
}

export function keepLatest(
  last: Map<string, KeyedRecord>,
  record: Pick<ConsumerRecord, 'offset' | 'key' | 'value'>,
): void {
  const { offset, key, value } = record;
  last.set(String(key), { offset, number: value === null ? -1 : Number.parseInt(value.toString('latin1', 0, 20), 10) });
}

function checkLatest(
  expected: ReadonlyMap<string, KeyedRecord>,
  found: ReadonlyMap<string, KeyedRecord>,
  reader: string,
): number {
  let values = 0;
  for (const [key, { offset, number }] of expected) {
    const actual = found.get(key);
    // A tombstone expires eventually, and then no record of its key remains.
    if (number < 0 && (actual === undefined || actual.number < 0)) continue;
    if (number >= 0) values++;
    if (actual?.offset === offset && actual.number === number) continue;
    const [was, is] = [{ offset, number }, actual].map((record) => JSON.stringify(record));
    throw new Error(`${reader} has ${is} for ${key}, but the latest acknowledged record is ${was}`);
  }
  return values;
}
