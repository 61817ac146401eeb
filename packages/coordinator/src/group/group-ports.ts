import type { Configuration, Random, TopicId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';

/** What the group coordinator needs from its broker. */
export interface GroupPorts {
  /** The current metadata. It is updated in place. */
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly random: Random;
  /** Reminds the leaders of these partitions that records of a share group wait for their dead letters. */
  readonly resumeDeadLetters?: (
    groupId: string,
    partitions: readonly { readonly topicId: TopicId; readonly partition: number }[],
  ) => void;
}
