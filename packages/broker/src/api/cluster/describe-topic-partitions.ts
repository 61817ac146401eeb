import { type ErrorCode, Errors, getOrCreate, ZERO_UUID } from '@moldau/core';
import { encodedOnce, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { isInternalTopic, type TopicImage, topicNameError } from '@moldau/metadata';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { allOperations } from '../security/authorized-operations.ts';
import { untilImageChanges } from '../until-image-changes.ts';
import { describePartition } from './metadata.ts';

type Request = RequestOf<'describeTopicPartitions'>;
type Response = ResponseInputOf<'describeTopicPartitions'>;
type Topic = Response['topics'][number];

/** Describes topics with their eligible leader replicas (KIP-966). The response is paginated by a cursor. */
export function describeTopicPartitions(broker: ApiBroker): ApiHandler<'describeTopicPartitions'> {
  const wholeTopics = untilImageChanges(broker, () => new Map<TopicImage, Topic>());
  return apiHandler('describeTopicPartitions', (request, _context, reply) =>
    reply(isCursorInvalid(request) ? invalidCursorResponse(request) : page(broker, request, wholeTopics())),
  );
}

/** A cursor is invalid if its topic is not among the requested ones, or if its partition is negative. */
export function isCursorInvalid({ topics, cursor }: Request): boolean {
  if (cursor === null) return false;
  const isNamed = topics.length === 0 || topics.some(({ name }) => name === cursor.topicName);
  return !isNamed || cursor.partitionIndex < 0;
}

function invalidCursorResponse({ topics }: Request): Response {
  const errorCode = Errors.INVALID_REQUEST;
  const rejections = topics.map(({ name }) => ({ errorCode, name, topicId: ZERO_UUID, partitions: [] }));
  return { throttleTimeMs: 0, topics: rejections, nextCursor: null };
}

/** `wholeTopics` keeps the descriptions of the topics that no page boundary has split. */
function page(broker: ApiBroker, request: Request, wholeTopics: Map<TopicImage, Topic>): Response {
  const { image, configuration } = broker;
  const { cursor, responsePartitionLimit } = request;
  const topics: Topic[] = [];
  let remaining = Math.max(1, Math.min(responsePartitionLimit, configuration['max.request.partition.size.limit']));
  for (const name of namesFrom(broker, request)) {
    const topic = image.topicNamed(name);
    if (topic === undefined) {
      topics.push(missingTopic(name));
      continue;
    }
    const from = name === cursor?.topicName ? cursor.partitionIndex : 0;
    if (remaining === 0) return { topics, throttleTimeMs: 0, nextCursor: { topicName: name, partitionIndex: from } };
    const partitions = topic.partitions.slice(from, from + remaining);
    remaining -= partitions.length;
    const describePart = () => describe(broker, topic, partitions);
    const isWhole = partitions.length === topic.partitions.length;
    topics.push(isWhole ? getOrCreate(wholeTopics, topic, describePart) : describePart());
    const partitionIndex = from + partitions.length;
    if (partitionIndex < topic.partitions.length)
      return { topics, throttleTimeMs: 0, nextCursor: { topicName: name, partitionIndex } };
  }
  return { topics, throttleTimeMs: 0, nextCursor: null };
}

/** Returns the requested topics, or all if none is named, from the cursor on. Pagination needs them sorted. */
function namesFrom({ image }: ApiBroker, { topics, cursor }: Request): string[] {
  const all = topics.length > 0 ? topics : [...image.topics.values()];
  const names = [...new Set(all.map(({ name }) => name))].sort();
  return cursor === null ? names : names.filter((name) => name >= cursor.topicName);
}

function describe({ image }: ApiBroker, topic: TopicImage, partitions: TopicImage['partitions']): Topic {
  return {
    errorCode: Errors.NONE,
    name: topic.name,
    topicId: topic.id,
    isInternal: isInternalTopic(topic.name),
    partitions: encodedOnce(
      partitions.map((partition) => ({
        ...describePartition(partition, image),
        eligibleLeaderReplicas: partition.elr,
        lastKnownElr: partition.lastKnownElr,
      })),
    ),
    topicAuthorizedOperations: allOperations.topic,
  };
}

function missingTopic(name: string): Topic {
  const isInvalid = topicNameError(name) !== undefined;
  const errorCode: ErrorCode = isInvalid ? Errors.INVALID_TOPIC_EXCEPTION : Errors.UNKNOWN_TOPIC_OR_PARTITION;
  return { errorCode, name, topicId: ZERO_UUID, partitions: [], topicAuthorizedOperations: allOperations.topic };
}
