import {
  type ClientConfiguration,
  type Instant,
  instantAfter,
  invalidCall,
  MoldauError,
  type Random,
  type Timestamp,
} from '@moldau/core';
import { HEADER_BYTES } from '@moldau/records';
import { type ClusterView, EMPTY_VIEW } from '../cluster/cluster-view.ts';
import type { AnyProducerRecord } from '../record.ts';
import type { PartitionQueue, PartitionQueueOptions } from './partition-queue.ts';
import { type FlushGroup, type Listener, type PendingRecord, sizeOf } from './pending-record.ts';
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
  readonly reject: (record: PendingRecord, error: MoldauError) => void;
}

/** Metadata reaches brokers with a delay, so a topic or partition counts as missing only after this long. */
const MISSING_TOPIC_GRACE_MS = 2000;

/** Accepts records, and appends each to a partition's batches once its topic is known and the buffer has space. */
export class RecordAccumulator {
  readonly topics = new Map<string, TopicQueue>();
  /** The partitions that have batches. */
  readonly busy = new Set<PartitionQueue>();
  flushGroup: FlushGroup = { open: 0 };
  readonly #options: RecordAccumulatorOptions;
  /** The topics that have existed and are missing now. */
  readonly #retired = new Map<string, TopicQueue>();
  /** `#batchedBytes` counts the records in batches, and `#bytes` all unsettled records. */
  #batchedBytes = 0;
  #bytes = 0;
  #wasFull = false;
  #view = EMPTY_VIEW;
  #updatedAt = Number.NEGATIVE_INFINITY;

  constructor(options: RecordAccumulatorOptions) {
    this.#options = options;
  }

  get isFull(): boolean {
    return this.#bytes >= this.#options.configuration['buffer.memory'];
  }

  /** Whether a buffer that was full is now at most half full. It returns true only once each time. */
  findRoom(): boolean {
    if (!this.#wasFull || this.#bytes > this.#options.configuration['buffer.memory'] / 2) return false;
    this.#wasFull = false;
    return true;
  }

  /** Validates and queues a record. Returns true if the state machine must run now, to send, fail or set a timer. */
  append(
    record: AnyProducerRecord,
    listener: Listener | undefined,
    token: unknown,
    now: Instant,
    wall: Timestamp,
  ): boolean {
    const given = record.timestamp ?? wall;
    const timestamp = (typeof given === 'bigint' ? Number.NaN : Math.trunc(given)) as Timestamp;
    const size = sizeOf(record);
    const error = validateRecord(record, size, timestamp, wall);
    const bytes = error === undefined ? size : 0;
    const { flushGroup } = this;
    const pending = { record, listener, token, timestamp, bytes, acceptedAt: now, flushGroup };
    flushGroup.open++;
    this.#bytes += bytes;
    if (this.isFull) this.#wasFull = true;
    if (error !== undefined) {
      this.#options.reject(pending, error);
      return true;
    }
    const topic = this.topics.get(record.topic) ?? this.#addTopic(record.topic, now);
    const sizeMax = this.#options.configuration['max.request.size'];
    if (bytes > sizeMax) {
      const hint = `raise max.request.size (${sizeMax}), and max.message.bytes of the topic`;
      const what = `a record of ${bytes} bytes for ${topic.name}`;
      this.#options.reject(pending, new MoldauError('MESSAGE_TOO_LARGE', what, { hint }));
      return true;
    }
    if (topic.blocked.length === 0 && this.#canBatch(topic)) return this.#addToBatch(topic, pending);
    topic.blocked.push(pending);
    return topic.blocked.length === 1;
  }

  /** Batches the records that waited for metadata or buffer space, and rejects those that exceeded `max.block.ms`. */
  admit(now: Instant, wakeAt: (at: Instant) => void): void {
    const { configuration, reject } = this.#options;
    const maxBlockMs = configuration['max.block.ms'];
    for (const topic of this.topics.values()) {
      const { blocked } = topic;
      while (blocked.length > 0 && this.#canBatch(topic)) this.#addToBatch(topic, blocked.shift()!);
      while (blocked.first !== undefined && now >= blocked.first.acceptedAt + maxBlockMs)
        reject(blocked.shift()!, blockedTooLong(topic, maxBlockMs));
      if (blocked.first !== undefined) wakeAt(instantAfter(blocked.first.acceptedAt, maxBlockMs));
      this.#rejectUnknownPartitions(topic, now, wakeAt);
    }
  }

  /** Whether any record waits for a topic or partition that the metadata lacks. */
  get needsTopicMetadata(): boolean {
    for (const { blocked, awaitingPartition, partitions } of this.topics.values())
      if (awaitingPartition.length > 0 || (blocked.length > 0 && partitions.length === 0)) return true;
    return false;
  }

  update(view: ClusterView, now: Instant): void {
    this.#view = view;
    this.#updatedAt = now;
    for (const topic of this.topics.values()) {
      for (const { bytes } of topic.update(view.topics.get(topic.name), now)) this.#batchedBytes -= bytes;
      for (let { length } = topic.awaitingPartition; length > 0; length--)
        this.#addToBatch(topic, topic.awaitingPartition.shift()!);
    }
  }

  /** The topics that brokers have reported as missing for the whole grace period. */
  missingTopics(now: Instant, wakeAt: (at: Instant) => void): TopicQueue[] {
    return [...this.topics.values()].filter(({ missingSince }) => {
      if (missingSince === undefined) return false;
      const missingAt = instantAfter(missingSince, MISSING_TOPIC_GRACE_MS);
      if (now < missingAt) wakeAt(missingAt);
      return now >= missingAt;
    });
  }

  /** Stops watching a missing topic whose records have all failed, so that it costs the other topics nothing. */
  retire(topic: TopicQueue): void {
    if (topic.partitions.some((partition) => this.busy.has(partition))) return;
    this.topics.delete(topic.name);
    if (topic.id.length > 0 || topic.partitions.length > 0) this.#retired.set(topic.name, topic);
    topic.retire();
  }

  /** Frees the buffer space of a record that failed before it was added to a batch. */
  release({ bytes, flushGroup }: PendingRecord): void {
    flushGroup.open--;
    this.#bytes -= bytes;
  }

  /** Frees the buffer space of a batch that was acknowledged or has failed. */
  releaseBatch({ bytes, flushGroup, length }: ProducerBatch): void {
    flushGroup.open -= length;
    this.#bytes -= bytes - HEADER_BYTES;
    this.#batchedBytes -= bytes - HEADER_BYTES;
  }

  #canBatch({ partitions }: TopicQueue): boolean {
    return partitions.length > 0 && this.#batchedBytes < this.#options.configuration['buffer.memory'];
  }

  /**
   * Rejects records that name a partition that the topic lacks. A record waits for the grace period if metadata has
   * arrived since it was accepted, and otherwise for `max.block.ms`.
   */
  #rejectUnknownPartitions(
    { name, awaitingPartition, partitions }: TopicQueue,
    now: Instant,
    wakeAt: (at: Instant) => void,
  ): void {
    const maxBlockMs = this.#options.configuration['max.block.ms'];
    for (let { first } = awaitingPartition; first !== undefined; first = awaitingPartition.first) {
      const isConfirmed = this.#updatedAt > first.acceptedAt;
      const waitMs = isConfirmed ? Math.min(MISSING_TOPIC_GRACE_MS, maxBlockMs) : maxBlockMs;
      if (now < first.acceptedAt + waitMs) return wakeAt(instantAfter(first.acceptedAt, waitMs));
      this.#options.reject(
        awaitingPartition.shift()!,
        unknownPartition(name, first.record.partition, partitions.length),
      );
    }
  }

  #addToBatch({ name, partitions, partitioner, awaitingPartition }: TopicQueue, pending: PendingRecord): boolean {
    const { reject } = this.#options;
    let index: number;
    try {
      index = partitioner.choose(pending, partitions);
    } catch (cause) {
      reject(pending, invalidCall(`the partitioner of ${name} threw`, { cause }));
      return true;
    }
    const partition = partitions[index];
    if (partition === undefined) {
      if (pending.record.partition === undefined) reject(pending, unknownPartition(name, index, partitions.length));
      else awaitingPartition.push(pending);
      return true;
    }
    this.#batchedBytes += pending.bytes;
    if (partition.isEmpty) this.busy.add(partition);
    return partition.append(pending);
  }

  #addTopic(name: string, now: Instant): TopicQueue {
    const { partitioner, random, partitions } = this.#options;
    const topic =
      this.#retired.get(name) ??
      new TopicQueue(name, new RecordPartitioner(partitioner, random, partitions.batchBytes), partitions);
    this.#retired.delete(name);
    this.topics.set(name, topic);
    topic.update(this.#view.topics.get(name), now);
    return topic;
  }
}

function unknownPartition(topic: string, index: number | undefined, partitions: number): MoldauError {
  return new MoldauError(
    'UNKNOWN_TOPIC_OR_PARTITION',
    `partition ${index} of ${topic}, which has ${partitions} partition(s)`,
  );
}

function blockedTooLong({ name, partitions }: TopicQueue, maxBlockMs: number): MoldauError {
  const known = partitions.length > 0;
  const what = known
    ? `no buffer space became available for a record for ${name}`
    : `no metadata arrived for topic ${name}`;
  const hint = known
    ? 'wait for room() when enqueue() returns false, or raise buffer.memory'
    : 'check that the cluster is running and that bootstrap.servers is correct';
  return new MoldauError('REQUEST_TIMED_OUT', `${what} within ${maxBlockMs} ms`, { hint });
}
