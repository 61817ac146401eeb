import { invalidCall, partitionName, type Uuid } from '@moldau/core';
import { shownOffset, type TopicPartition } from '../../record.ts';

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

/** Throws INVALID_REQUEST unless the offset can be committed. */
export function checkOffset(partition: TopicPartition, offset: number): void {
  if (!Number.isSafeInteger(offset) || offset < 0)
    throw invalidCall(`offset ${shownOffset(offset)} of ${partitionName(partition)} is not valid`, {
      hint: 'commit the offset of the next record to read',
    });
}
