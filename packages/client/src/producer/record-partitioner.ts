import type { Random } from '@moldau/core';
import { murmur2 } from '@moldau/records';
import type { PartitionQueue } from './partition-queue.ts';
import type { PendingRecord } from './pending-record.ts';
import type { Partitioner } from './producer-contract.ts';
import { withBuffers } from './with-buffers.ts';

const INT_MAX = 0x7fffffff;
/** For keys that are text: a buffer for each costs more than the hash. */
const keyBytes = Buffer.alloc(1024);
/** Of UTF-8, for one unit of a string. */
const UNIT_BYTES_MAX = 3;

/** Chooses partitions of one topic for records that name none. */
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

  /** Any number may come back where the caller's own function is asked. */
  choose({ record, bytes }: PendingRecord, partitions: readonly PartitionQueue[]): number {
    if (record.partition !== undefined) return record.partition;
    if (typeof this.#choice === 'function') return this.#choice(withBuffers(record), partitions.length);
    if (this.#choice === 'round-robin') {
      this.#current = (this.#current + 1) % partitions.length;
      return this.#current;
    }
    const { key = null } = record;
    if (key !== null) return (hashOf(key) & INT_MAX) % partitions.length;
    return this.#sticky(bytes, partitions);
  }

  /** Full batches cost less, so records stay together until one is full (KIP-480, KIP-794). */
  #sticky(bytes: number, partitions: readonly PartitionQueue[]): number {
    if (partitions[this.#current] === undefined || this.#bytes >= this.#batchBytes) {
      this.#current = this.#leastBusy(partitions);
      this.#bytes = 0;
    }
    this.#bytes += bytes;
    return this.#current;
  }

  /** The better of two that chance picks: a slow leader gets less, and producers do not all run to the same one. */
  #leastBusy(partitions: readonly PartitionQueue[]): number {
    const [one, other] = [this.#random.integer(partitions.length), this.#random.integer(partitions.length)];
    return load(partitions[one]!) <= load(partitions[other]!) ? one : other;
  }
}

function hashOf(key: string | Uint8Array): number {
  if (typeof key !== 'string') return murmur2(key);
  const fits = key.length * UNIT_BYTES_MAX <= keyBytes.length;
  return fits ? murmur2(keyBytes, keyBytes.write(key)) : murmur2(Buffer.from(key));
}

function load({ leader, waiting, inFlight }: PartitionQueue): number {
  return leader < 0 ? Number.POSITIVE_INFINITY : waiting.length + inFlight.length;
}
