import {
  type ClientConfiguration,
  type Instant,
  invalidCall,
  MoldauError,
  type Random,
  type Timestamp,
} from '@moldau/core';
import { HEADER_BYTES } from '@moldau/records';
import { type ClusterView, NOTHING_KNOWN } from '../cluster/cluster-view.ts';
import type { AnyProducerRecord } from '../record.ts';
import type { PartitionQueue, PartitionQueueOptions } from './partition-queue.ts';
import { type Generation, type Listener, type PendingRecord, sizeOf } from './pending-record.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { Partitioner } from './producer-contract.ts';
import { RecordPartitioner } from './record-partitioner.ts';
import { TopicQueue } from './topic-queue.ts';
import { validateRecord } from './validate-record.ts';

export interface RecordAccumulatorOptions {
  readonly configuration: ClientConfiguration;
  readonly partitions: PartitionQueueOptions;
  readonly partitioner: 'default' | 'round-robin' | Partitioner;
  readonly random: Random;
  readonly refuse: (record: PendingRecord, error: MoldauError) => void;
}

/** A topic or partition made a moment ago may be news to the broker that was asked. */
const MISSING_TOPIC_PATIENCE_MS = 2000;

/** Takes records and finds them a partition, as soon as the topic is known and the buffer has room. */
export class RecordAccumulator {
  readonly topics = new Map<string, TopicQueue>();
  /** Partitions with batches. */
  readonly busy = new Set<PartitionQueue>();
  generation: Generation = { open: 0 };
  readonly #options: RecordAccumulatorOptions;
  /** Of records in batches, and of all that are not settled. */
  #placedBytes = 0;
  #bytes = 0;
  #wasFull = false;
  #view = NOTHING_KNOWN;
  #updatedAt = Number.NEGATIVE_INFINITY;

  constructor(options: RecordAccumulatorOptions) {
    this.#options = options;
  }

  get isFull(): boolean {
    return this.#bytes >= this.#options.configuration['buffer.memory'];
  }

  /** True once each time when the buffer is half empty after it was full. */
  findRoom(): boolean {
    if (!this.#wasFull || this.#bytes > this.#options.configuration['buffer.memory'] / 2) return false;
    this.#wasFull = false;
    return true;
  }

  /** True when there is something to do at once, or a new deadline. */
  take(
    record: AnyProducerRecord,
    listener: Listener | undefined,
    token: unknown,
    now: Instant,
    wall: Timestamp,
  ): boolean {
    const given = record.timestamp ?? wall;
    const timestamp = (typeof given === 'bigint' ? Number.NaN : Math.trunc(given)) as Timestamp;
    const size = sizeOf(record);
    const fault = validateRecord(record, size, timestamp, wall);
    const bytes = fault === undefined ? size : 0;
    const { generation } = this;
    const taken = { record, listener, token, timestamp, bytes, takenAt: now, generation };
    generation.open++;
    this.#bytes += bytes;
    if (this.isFull) this.#wasFull = true;
    if (fault !== undefined) {
      this.#options.refuse(taken, fault);
      return true;
    }
    const topic = this.topics.get(record.topic) ?? this.#addTopic(record.topic, now);
    const sizeMax = this.#options.configuration['max.request.size'];
    if (bytes > sizeMax) {
      const hint = `raise max.request.size (${sizeMax}), and max.message.bytes of the topic`;
      const what = `a record of ${bytes} bytes for ${topic.name}`;
      this.#options.refuse(taken, new MoldauError('MESSAGE_TOO_LARGE', what, { hint }));
      return true;
    }
    if (topic.anteroom.length === 0 && this.#hasPlaceIn(topic)) return this.#place(topic, taken);
    topic.anteroom.push(taken);
    return topic.anteroom.length === 1;
  }

  /** Lets records in that waited for their topic or for room, and refuses those that waited too long. */
  admit(now: Instant, wakeAt: (at: Instant) => void): void {
    const { configuration, refuse } = this.#options;
    const maxBlockMs = configuration['max.block.ms'];
    for (const topic of this.topics.values()) {
      const { anteroom } = topic;
      while (anteroom.length > 0 && this.#hasPlaceIn(topic)) this.#place(topic, anteroom.shift()!);
      while (anteroom.first !== undefined && now >= anteroom.first.takenAt + maxBlockMs)
        refuse(anteroom.shift()!, blockedTooLong(topic, maxBlockMs));
      if (anteroom.first !== undefined) wakeAt((anteroom.first.takenAt + maxBlockMs) as Instant);
      this.#refuseEarly(topic, now, wakeAt);
    }
  }

  /** Records wait for a topic or partition that nobody has told of yet. */
  get seeksTopics(): boolean {
    for (const { anteroom, early, partitions } of this.topics.values())
      if (early.length > 0 || (anteroom.length > 0 && partitions.length === 0)) return true;
    return false;
  }

  update(view: ClusterView, now: Instant): void {
    this.#view = view;
    this.#updatedAt = now;
    for (const topic of this.topics.values()) {
      for (const { bytes } of topic.update(view.topics.get(topic.name), now)) this.#placedBytes -= bytes;
      for (let { length } = topic.early; length > 0; length--) this.#place(topic, topic.early.shift()!);
    }
  }

  /** Topics that brokers have denied for so long that it must be true. */
  missingTopics(now: Instant, wakeAt: (at: Instant) => void): TopicQueue[] {
    return [...this.topics.values()].filter(({ missingSince }) => {
      if (missingSince === undefined) return false;
      const sureAt = (missingSince + MISSING_TOPIC_PATIENCE_MS) as Instant;
      if (now < sureAt) wakeAt(sureAt);
      return now >= sureAt;
    });
  }

  /** A record that is in no batch is off the hands of the producer. */
  release({ bytes, generation }: PendingRecord): void {
    generation.open--;
    this.#bytes -= bytes;
  }

  /** So are all records of a batch. */
  releaseBatch({ bytes, generation, length }: ProducerBatch): void {
    generation.open -= length;
    this.#bytes -= bytes - HEADER_BYTES;
    this.#placedBytes -= bytes - HEADER_BYTES;
  }

  #hasPlaceIn({ partitions }: TopicQueue): boolean {
    return partitions.length > 0 && this.#placedBytes < this.#options.configuration['buffer.memory'];
  }

  /** Gives up on partitions that brokers deny, or say nothing about for too long. */
  #refuseEarly({ name, early, partitions }: TopicQueue, now: Instant, wakeAt: (at: Instant) => void): void {
    const maxBlockMs = this.#options.configuration['max.block.ms'];
    for (let { first } = early; first !== undefined; first = early.first) {
      const denied = this.#updatedAt > first.takenAt;
      const patienceMs = denied ? Math.min(MISSING_TOPIC_PATIENCE_MS, maxBlockMs) : maxBlockMs;
      if (now < first.takenAt + patienceMs) return wakeAt((first.takenAt + patienceMs) as Instant);
      this.#options.refuse(early.shift()!, unknownPartition(name, first.record.partition, partitions.length));
    }
  }

  #place({ name, partitions, partitioner, early }: TopicQueue, taken: PendingRecord): boolean {
    const { refuse } = this.#options;
    let index: number;
    try {
      index = partitioner.choose(taken, partitions);
    } catch (cause) {
      refuse(taken, invalidCall(`the partitioner of ${name} threw`, { cause }));
      return true;
    }
    const partition = partitions[index];
    if (partition === undefined) {
      if (taken.record.partition === undefined) refuse(taken, unknownPartition(name, index, partitions.length));
      else early.push(taken);
      return true;
    }
    this.#placedBytes += taken.bytes;
    if (partition.isEmpty) this.busy.add(partition);
    return partition.append(taken);
  }

  #addTopic(name: string, now: Instant): TopicQueue {
    const { partitioner, random, partitions } = this.#options;
    const topic = new TopicQueue(name, new RecordPartitioner(partitioner, random, partitions.batchBytes), partitions);
    this.topics.set(name, topic);
    topic.update(this.#view.topics.get(name), now);
    return topic;
  }
}

function unknownPartition(topic: string, index: number | undefined, partitions: number): MoldauError {
  return new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `partition ${index} of ${topic}, which has ${partitions}`);
}

function blockedTooLong({ name, partitions }: TopicQueue, maxBlockMs: number): MoldauError {
  const known = partitions.length > 0;
  const what = known ? `the buffer had no room for a record for ${name}` : `nobody told where ${name} is`;
  const hint = known
    ? 'wait for room() when enqueue answers false, or raise buffer.memory'
    : 'is the cluster running, and is bootstrap.servers right?';
  return new MoldauError('REQUEST_TIMED_OUT', `${what} within ${maxBlockMs} ms`, { hint });
}
