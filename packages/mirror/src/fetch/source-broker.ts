import { byTopic, Errors, type LeaderEpoch, NO_EPOCH, type Offset, type Uuid, ZERO_UUID } from '@moldau/core';
import { brokerError, KafkaClientError, type KafkaConnection } from '@moldau/kafka-client';
import type { ResponseOf } from '@moldau/kafka-protocol';

/** A partition on the source, and the epoch in which the broker is expected to lead it. */
export interface SourcePartition {
  readonly topic: string;
  readonly partition: number;
  readonly sourceLeaderEpoch: LeaderEpoch;
  readonly mirrorTopic: { readonly sourceTopicId: Uuid };
}

export type FetchedPartition = ResponseOf<'fetch'>['responses'][number]['partitions'][number];
type EpochEnd = ResponseOf<'offsetForLeaderEpoch'>['topics'][number]['partitions'][number];

export interface FetchLimits {
  readonly maxWaitMs: number;
  readonly maxBytes: number;
  readonly partitionMaxBytes: number;
}

export interface FetchResults<Partition> {
  /** How long a quota holds back the next request on this connection. */
  readonly throttleMs: number;
  /** It has every partition, unless the response is throttled: then Kafka sends none (KIP-219). */
  readonly results: Map<Partition, FetchedPartition>;
  /** Lets the pool reuse the memory of the records. */
  recycle(): void;
}

const FETCH_EPOCHS_SINCE = 9;
const FETCH_IDS_SINCE = 13;
/** Later versions of ListOffsets add a timeout for tiered storage, which the broker's default covers. */
const LIST_OFFSETS_VERSIONS = { minVersion: 2, maxVersion: 9 };

/** The requests of a mirror to one broker of its source, over one connection. They only read. */
export class SourceBroker {
  readonly connection: KafkaConnection;

  constructor(connection: KafkaConnection) {
    this.connection = connection;
  }

  /** Whether the broker rejects a fetch of this partition once its leader has changed. */
  fencesEpoch({ sourceLeaderEpoch }: SourcePartition): boolean {
    const hasEpochs = this.#fetchVersion >= FETCH_EPOCHS_SINCE && sourceLeaderEpoch !== NO_EPOCH;
    return hasEpochs && this.connection.versionOf('offsetForLeaderEpoch') !== undefined;
  }

  /** Whether the broker rejects a fetch of this partition once its topic has been created again. */
  fencesTopic({ mirrorTopic }: SourcePartition): boolean {
    return this.#fetchVersion >= FETCH_IDS_SINCE && mirrorTopic.sourceTopicId !== ZERO_UUID;
  }

  get #fetchVersion(): number {
    return this.connection.versionOf('fetch') ?? -1;
  }

  /**
   * Fetches as a `read_uncommitted` consumer, which gets markers and aborted records too. Either `fencesTopic` holds
   * for all partitions or for none. The results are in the order of the response.
   */
  async fetch<Partition extends SourcePartition>(
    offsets: ReadonlyMap<Partition, Offset>,
    { maxWaitMs, maxBytes, partitionMaxBytes }: FetchLimits,
  ): Promise<FetchResults<Partition>> {
    const partitions = [...offsets.keys()];
    const hasIds = this.fencesTopic(partitions[0]!);
    const keyOf = (topic: string, topicId: Uuid, partition: number) => `${partition} ${hasIds ? topicId : topic}`;
    // A broker fills its response in the order of the request, so only neighbors share an entry for their topic.
    const topics = consecutiveTopics(partitions).map((same) => ({
      topic: same[0]!.topic,
      topicId: same[0]!.mirrorTopic.sourceTopicId,
      partitions: same.map((each) => ({
        partition: each.partition,
        currentLeaderEpoch: each.sourceLeaderEpoch,
        fetchOffset: offsets.get(each)!,
        partitionMaxBytes,
      })),
    }));
    const request = { maxWaitMs, minBytes: 1, maxBytes, isolationLevel: 0, topics, wantsCompaction: true };
    const response = await this.connection.request('fetch', request, hasIds ? {} : { maxVersion: FETCH_IDS_SINCE - 1 });
    if (response.errorCode !== Errors.NONE) throw brokerError(response.errorCode, 'cannot fetch from the source');
    const requested = new Map(partitions.map((p) => [keyOf(p.topic, p.mirrorTopic.sourceTopicId, p.partition), p]));
    const results = new Map<Partition, FetchedPartition>();
    for (const { topic, topicId, partitions: fetched } of response.responses)
      for (const result of fetched) {
        const partition = requested.get(keyOf(topic, topicId, result.partitionIndex));
        if (partition !== undefined) results.set(partition, result);
      }
    const throttleMs = Math.max(response.throttleTimeMs, 0);
    if (results.size < partitions.length && throttleMs === 0) throw this.#omitted('Fetch');
    return { throttleMs, results, recycle: () => this.connection.recycle(response) };
  }

  /** Returns where each of these epochs ends in the broker's log (KIP-320). */
  async endsOfEpochs<Partition extends SourcePartition>(
    epochs: ReadonlyMap<Partition, LeaderEpoch>,
  ): Promise<Map<Partition, EpochEnd>> {
    const topics = byTopic(epochs.keys()).map(([topic, partitions]) => ({
      topic,
      partitions: partitions.map((each) => ({
        partition: each.partition,
        currentLeaderEpoch: each.sourceLeaderEpoch,
        leaderEpoch: epochs.get(each)!,
      })),
    }));
    const response = await this.connection.request('offsetForLeaderEpoch', { replicaId: -1, topics });
    const ends = new Map(
      response.topics.flatMap(({ topic, partitions }) => partitions.map((end) => [`${end.partition} ${topic}`, end])),
    );
    const results = new Map<Partition, EpochEnd>();
    for (const each of epochs.keys()) {
      const end = ends.get(`${each.partition} ${each.topic}`);
      if (end === undefined) throw this.#omitted('OffsetForLeaderEpoch');
      results.set(each, end);
    }
    return results;
  }

  /** Returns the offset for a ListOffsets timestamp, or -1 if no record is that recent. */
  async offsetAt({ topic, partition, sourceLeaderEpoch }: SourcePartition, timestamp: number): Promise<Offset> {
    const partitions = [{ partitionIndex: partition, currentLeaderEpoch: sourceLeaderEpoch, timestamp }];
    const request = { replicaId: -1, isolationLevel: 0, topics: [{ name: topic, partitions }] };
    const result = (await this.connection.request('listOffsets', request, LIST_OFFSETS_VERSIONS)).topics[0]
      ?.partitions[0];
    if (result === undefined || !Number.isSafeInteger(result.offset)) throw this.#omitted('ListOffsets');
    if (result.errorCode === Errors.NONE) return result.offset as Offset;
    throw brokerError(result.errorCode, `cannot list the offsets of ${topic}-${partition} on the source`);
  }

  /**
   * Throws unless the topic still has the id that the mirror copies. ListOffsets and OffsetForLeaderEpoch know topics
   * only by name, so their results count only after this.
   */
  async confirmTopic({ topic, mirrorTopic: { sourceTopicId } }: SourcePartition): Promise<void> {
    if (sourceTopicId === ZERO_UUID) return;
    const [described] = (await this.connection.request('metadata', { topics: [{ name: topic }] })).topics;
    if (described === undefined) throw this.#omitted('Metadata');
    const isOther = described.topicId !== ZERO_UUID && described.topicId !== sourceTopicId;
    const code = described.errorCode || (isOther ? Errors.UNKNOWN_TOPIC_ID : Errors.NONE);
    if (code !== Errors.NONE) throw brokerError(code, `cannot find topic '${topic}' on the source`);
  }

  #omitted(api: string): KafkaClientError {
    return new KafkaClientError('malformed', `${this.connection.address} omitted a result from its ${api} response`);
  }
}

function consecutiveTopics<Partition extends SourcePartition>(partitions: readonly Partition[]): Partition[][] {
  const groups: Partition[][] = [];
  for (const partition of partitions)
    if (groups.at(-1)?.[0]?.topic === partition.topic) groups.at(-1)!.push(partition);
    else groups.push([partition]);
  return groups;
}
