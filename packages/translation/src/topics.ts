import { clampToSafeInteger, Errors, partitionName, type Uuid, uuidToBytes, ZERO_UUID } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { messages } from '@moldau/rpc';
import type { KafkaCalls, Reply } from './kafka-calls.ts';
import { throttleOf } from './records.ts';

/** Applies to an admin request that names no timeout. */
export const DEFAULT_TIMEOUT_MS = 30_000;

export function createTopicsRequest({
  topics,
  timeoutMs,
  validateOnly,
}: messages.client.CreateTopicsRequest): RequestInputOf<'createTopics'> {
  return {
    topics: topics.map((topic) => ({
      name: topic.name,
      numPartitions: topic.assignment.length > 0 ? -1 : topic.partitions || -1,
      replicationFactor: topic.assignment.length > 0 ? -1 : topic.replicationFactor || -1,
      assignments: topic.assignment.map(({ replicas }, partitionIndex) => ({ partitionIndex, brokerIds: replicas })),
      configs: [...topic.configs].map(([name, value]) => ({ name, value })),
    })),
    timeoutMs: timeoutMs || DEFAULT_TIMEOUT_MS,
    validateOnly,
  };
}

export function createPartitionsRequest({
  topic: name,
  partitions: count,
  assignment,
  timeoutMs,
}: messages.client.CreatePartitionsRequest): RequestInputOf<'createPartitions'> {
  const assignments = assignment.length > 0 ? assignment.map(({ replicas }) => ({ brokerIds: replicas })) : null;
  return { topics: [{ name, count, assignments }], timeoutMs: timeoutMs || DEFAULT_TIMEOUT_MS, validateOnly: false };
}

export function deleteTopics(
  request: messages.client.DeleteTopicsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.TopicResults>,
): void {
  const topics = request.topics.map((name) => ({ name, topicId: ZERO_UUID }));
  kafka.call('deleteTopics', { topics, timeoutMs: request.timeoutMs || DEFAULT_TIMEOUT_MS }, (deleted) => {
    reply({ topics: deleted.responses.map(topicResult), throttle: throttleOf(deleted.throttleTimeMs) });
  });
}

export function topicResult(result: {
  readonly name: string | null;
  readonly errorCode: number;
  readonly errorMessage: string | null;
  readonly topicId?: string;
  readonly numPartitions?: number;
  readonly replicationFactor?: number;
}): messages.client.TopicResult {
  return messages.client.TopicResult.create({
    name: result.name ?? '',
    id: uuidToBytes((result.topicId ?? ZERO_UUID) as Uuid),
    error: result.errorCode,
    message: result.errorMessage ?? '',
    partitions: result.numPartitions ?? -1,
    replicationFactor: result.replicationFactor ?? -1,
  });
}

/** `idOf` returns the id of the topic that has this name now. */
export function listOffsets(
  request: messages.client.ListOffsetsRequest,
  kafka: KafkaCalls,
  idOf: (topic: string) => Uuid | undefined,
  reply: Reply<messages.client.ListOffsetsResponse>,
): void {
  const topics = request.partitions.map(({ topic, partition, timestamp }) => ({
    name: topic,
    partitions: [{ partitionIndex: partition, timestamp }],
  }));
  const isolationLevel = request.readCommitted ? 1 : 0;
  // Read the ids first, so that an offset of a deleted topic never gets the id of its successor.
  const ids = new Map(topics.map(({ name }) => [name, idOf(name) ?? ZERO_UUID]));
  kafka.call('listOffsets', { replicaId: -1, isolationLevel, topics }, (response) => {
    const partitions = response.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, errorCode, offset, timestamp, leaderEpoch }) => ({
        topic: name,
        partition: partitionIndex,
        error: errorCode,
        offset,
        timestamp: clampToSafeInteger(timestamp),
        leaderEpoch,
        topicId: errorCode === Errors.NONE ? uuidToBytes(ids.get(name)!) : Buffer.alloc(0),
      })),
    );
    reply({ partitions });
  });
}

export function deleteRecords(
  request: messages.client.DeleteRecordsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.DeleteRecordsResponse>,
): void {
  const topics = [...Map.groupBy(request.partitions, ({ topic }) => topic)].map(([name, partitions]) => ({
    name,
    partitions: partitions.map(({ partition, offset }) => ({ partitionIndex: partition, offset })),
  }));
  kafka.call('deleteRecords', { topics, timeoutMs: request.timeoutMs || DEFAULT_TIMEOUT_MS }, (response) => {
    const results = new Map(
      response.topics.flatMap(({ name: topic, partitions }) =>
        partitions.map((result) => [partitionName({ topic, partition: result.partitionIndex }), result]),
      ),
    );
    const partitions = request.partitions.map(({ topic, partition }) => {
      const result = results.get(partitionName({ topic, partition }));
      const error = result?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR;
      return { topic, partition, error, logStartOffset: error === Errors.NONE ? result!.lowWatermark : -1 };
    });
    reply({ partitions });
  });
}
