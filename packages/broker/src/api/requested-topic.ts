import { type ErrorCode, Errors, type TopicId, ZERO_UUID } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';

/** A topic in a request: older API versions give its name, and newer ones its id (KIP-516). */
export interface RequestedTopic {
  readonly name: string;
  readonly topicId: TopicId;
}

export function namedTopic(name: string): RequestedTopic {
  return { name, topicId: ZERO_UUID };
}

/** Returns the topic's id, or ZERO_UUID if the topic does not exist. */
export function resolveTopicId(image: ClusterImage, { name, topicId }: RequestedTopic): TopicId {
  const topic = topicId === ZERO_UUID ? image.topicNamed(name) : image.topics.get(topicId);
  return topic?.id ?? ZERO_UUID;
}

/**
 * Returns the error for a partition that has no replica on this broker. `isById` means that the request uses topic ids.
 */
export function missingPartitionError(
  image: ClusterImage,
  topic: RequestedTopic,
  partition: number,
  isById = topic.topicId !== ZERO_UUID,
): ErrorCode {
  const id = resolveTopicId(image, topic);
  if (image.partition(id, partition) !== undefined) return Errors.NOT_LEADER_OR_FOLLOWER;
  return id === ZERO_UUID && isById ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
}
