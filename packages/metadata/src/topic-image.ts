import type { TopicId } from '@moldau/core';
import type { PartitionRegistration } from './partition-registration.ts';

export interface TopicImage {
  readonly id: TopicId;
  readonly name: string;
  /** Indexed by partition number, without gaps. The image updates this array in place. */
  readonly partitions: readonly PartitionRegistration[];
}
