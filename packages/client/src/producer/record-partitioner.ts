import { INT32_MAX, type Random } from '@moldau/core';
import { murmur2 } from '@moldau/records';
import type { AnyProducerRecord, ProducerRecord } from '../record.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { PendingRecord } from './pending-record.ts';
import type { Partitioner } from './producer-contract.ts';

type Content = AnyProducerRecord['key'];

/** Marks a library's record that must go to its key's partition, whatever partitioner the application has chosen. */
export const BY_KEY: unique symbol = Symbol.for('moldau.byKey');

/** A scratch buffer for string keys. Allocating one per key would cost more than the hash. */
const keyBytes = Buffer.alloc(1024);
/** The maximum number of UTF-8 bytes per UTF-16 code unit. */
const UNIT_BYTES_MAX = 3;

/** Chooses the partition for the records of one topic. */
export class RecordPartitioner {
  readonly #choice: 'default' | 'round-robin' | Partitioner;
  readonly #random: Random;
  readonly #batchBytes: number;
  #current = -1;
  #bytes = 0;

  constructor(choice: 'default' | 'round-robin' | Partitioner, random: Random, batchBytes: number) {
    this.#choice = choice;
    this.#random = random;
    this.#batchBytes = batchBytes;
  }

  /** Returns the partition number. It may be out of range if the record or a custom partitioner supplied it. */
  choose({ record, bytes }: PendingRecord, partitions: readonly PartitionQueue[]): number {
    if (record.partition !== undefined) return record.partition;
    if (this.#choice !== 'default' && BY_KEY in record) return partitionOfKey(record.key!, partitions.length);
    if (typeof this.#choice === 'function') return this.#choice(withBuffers(record), partitions.length);
    if (this.#choice === 'round-robin') {
      this.#current = (this.#current + 1) % partitions.length;
      return this.#current;
    }
    const { key = null } = record;
    if (key !== null) return partitionOfKey(key, partitions.length);
    return this.#sticky(bytes, partitions);
  }

  /** Sticky partitioning: records without a key stay on one partition until they fill a batch (KIP-480, KIP-794). */
  #sticky(bytes: number, partitions: readonly PartitionQueue[]): number {
    if (partitions[this.#current] === undefined || this.#bytes >= this.#batchBytes) {
      this.#current = this.#leastBusy(partitions);
      this.#bytes = 0;
    }
    this.#bytes += bytes;
    return this.#current;
  }

  /**
   * Picks the less loaded of two random partitions. A slow leader thus gets fewer records, while the randomness keeps
   * producers from all picking the same partition.
   */
  #leastBusy(partitions: readonly PartitionQueue[]): number {
    const [one, other] = [this.#random.integer(partitions.length), this.#random.integer(partitions.length)];
    return load(partitions[one]!) <= load(partitions[other]!) ? one : other;
  }
}

/** The partition that the default partitioner chooses for a key, as that of Kafka's Java client does. */
export function partitionOfKey(key: string | Uint8Array, partitions: number): number {
  return (hashOf(key) & INT32_MAX) % partitions;
}

function hashOf(key: string | Uint8Array): number {
  if (typeof key !== 'string') return murmur2(key);
  const fits = key.length * UNIT_BYTES_MAX <= keyBytes.length;
  return fits ? murmur2(keyBytes, keyBytes.write(key)) : murmur2(Buffer.from(key));
}

function load({ leader, waiting, inFlight }: PartitionQueue): number {
  return leader < 0 ? Number.POSITIVE_INFINITY : waiting.length + inFlight.length;
}

/** The record with a Buffer over the same memory in place of each Uint8Array; the record itself if it has none. */
function withBuffers(record: AnyProducerRecord): ProducerRecord {
  const { key, value, headers } = record;
  if (!isPlain(key) && !isPlain(value) && !headers?.some(([, content]) => isPlain(content)))
    return record as ProducerRecord;
  return {
    ...record,
    ...(key !== undefined && { key: toBuffer(key) }),
    value: toBuffer(value),
    ...(headers && { headers: headers.map(([name, content]) => [name, toBuffer(content)]) }),
  } as ProducerRecord;
}

function isPlain(content: Content): content is Uint8Array {
  return ArrayBuffer.isView(content) && !Buffer.isBuffer(content);
}

function toBuffer(content: Content): Content {
  return isPlain(content) ? Buffer.from(content.buffer, content.byteOffset, content.length) : content;
}
