import type { Offset } from '@moldau/core';
import type { ReplicaCheckpoint } from '../directory/replica-checkpoints.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { ProducerState } from '../producers/producer-state.ts';
import { LeaderEpochCache } from './leader-epoch-cache.ts';

/** The initial state of a `Log`: recovered from its checkpoint and files, or empty. */
export interface LogState {
  readonly checkpoint: ReplicaCheckpoint;
  /** Undefined for a new replica, which has no files yet. */
  readonly files: ReplicaFiles | undefined;
  readonly endOffset: Offset;
  readonly epochs: LeaderEpochCache;
  readonly producers: ProducerState;
  /** Bytes appended since the latest producer snapshot. */
  readonly unsavedBytes: number;
  /** Create the directory and the first segment at once, because the first record is expected soon. */
  readonly createsFiles?: boolean;
}

const ZERO = 0 as Offset;

export function newLogState(
  replica: Pick<ReplicaCheckpoint, 'topicId' | 'topicName' | 'partition'>,
  journalTag: number,
): LogState {
  const { topicId, topicName, partition } = replica;
  const positions = { recoveryPoint: ZERO, highWatermark: ZERO, logStartOffset: ZERO };
  return {
    checkpoint: { topicId, topicName, partition, materialised: false, journalTag, ...positions },
    files: undefined,
    endOffset: ZERO,
    epochs: new LeaderEpochCache(),
    producers: new ProducerState(),
    unsavedBytes: 0,
  };
}
