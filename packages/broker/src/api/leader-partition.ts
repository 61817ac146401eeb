import { type ErrorCode, Errors, type LeaderEpoch, NO_EPOCH } from '@moldau/core';
import type { Partition } from '@moldau/replication';
import type { ApiBroker } from './api-broker.ts';
import { missingPartitionError, namedTopic } from './requested-topic.ts';

/**
 * Returns the partition if this broker leads it in the client's leader epoch, and an error code otherwise. With
 * `allowFollower`, a follower replica is accepted too.
 */
export function leaderPartition(
  { image, replicas }: Pick<ApiBroker, 'image' | 'replicas'>,
  topicName: string,
  index: number,
  leaderEpoch: LeaderEpoch = NO_EPOCH,
  allowFollower = false,
): Partition | ErrorCode {
  const topic = image.topicNamed(topicName);
  const partition = topic && replicas.partition(topic.id, index);
  if (partition === undefined) return missingPartitionError(image, namedTopic(topicName), index);
  const error = partition.checkLeader(leaderEpoch, allowFollower);
  return error === Errors.NONE ? partition : error;
}
