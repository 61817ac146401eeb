import { type ErrorCode, Errors, type TopicId, ZERO_UUID } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';

/** A topic as requests name it: by name in their older versions, by id in the newer ones (KIP-516). */
export interface RequestedTopic {
  readonly name: string;
  readonly topicId: TopicId;
}

export function namedTopic(name: string): RequestedTopic {
  return { name, topicId: ZERO_UUID };
}

/** ZERO_UUID, which no topic has, where the cluster does not know it. */
export function resolveTopicId(image: ClusterImage, { name, topicId }: RequestedTopic): TopicId {
  const topic = topicId === ZERO_UUID ? image.topicNamed(name) : image.topics.get(topicId);
  return topic?.id ?? ZERO_UUID;
}

/** Why a partition that is not on this broker cannot be used here. `isById`: the request has no names. */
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
