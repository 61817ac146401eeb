import type { LeaderEpoch, PartitionEpoch, TopicId } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, partitionToRecord } from '@moldau/metadata';

/**
 * The leader epoch in which a new partition of the topic starts. The replicas of a restored topic take the producers of
 * epochs below its `restoredEpoch` for those of the former cluster, and keep no state for them.
 */
export function firstLeaderEpoch(image: ClusterImage, topicId: TopicId): LeaderEpoch {
  return Math.max(image.remote.topics.get(topicId)?.restoredEpoch ?? 0, 0) as LeaderEpoch;
}

/** Repairs the partitions that version 0.1.0 added to restored topics, where they started in epoch 0. */
export function raiseToRestoredEpochs(image: ClusterImage): MetadataRecord[] {
  return [...image.remote.topics.keys()].flatMap((topicId) => {
    const leaderEpoch = firstLeaderEpoch(image, topicId);
    const behind = image.topics.get(topicId)!.partitions.filter((partition) => partition.leaderEpoch < leaderEpoch);
    return behind.map((partition) =>
      partitionToRecord({
        ...partition,
        leaderEpoch,
        partitionEpoch: (partition.partitionEpoch + 1) as PartitionEpoch,
      }),
    );
  });
}
