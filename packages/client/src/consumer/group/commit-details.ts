import type { Uuid } from '@moldau/core';
import type { TopicPartition } from '../../record.ts';

/** The key under which the SDK itself adds details to an offset in `Consumer.commit`. */
export const commitDetails = Symbol('commitDetails');

export interface CommitDetails {
  /** The commit fails if the topic of that name has another id. */
  readonly topicId: Uuid;
  readonly metadata: string;
  readonly retentionMs: number;
}

export interface NamedOffset extends TopicPartition {
  readonly offset: number;
  readonly [commitDetails]?: CommitDetails;
}
