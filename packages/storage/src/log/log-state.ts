import type { Offset } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { ReplicaRow } from '../directory/replica-rows.ts';
import { ProducerState } from '../producers/producer-state.ts';
import { LeaderEpochCache } from './leader-epoch-cache.ts';

/** What a log begins with: from its row and files, or nothing. */
export interface LogState {
  readonly row: ReplicaRow;
  /** Undefined: there never were any. */
  readonly files: ReplicaFiles | undefined;
  readonly endOffset: Offset;
  readonly epochs: LeaderEpochCache;
  readonly producers: ProducerState;
  /** Bytes behind the newest snapshot. */
  readonly unsavedBytes: number;
  /** Makes its files before there is anything to write: the first record will not wait long. */
  readonly beginsFiles?: boolean;
}

const ZERO = 0 as Offset;

export function newLogState(replica: Pick<ReplicaRow, 'topicId' | 'topicName' | 'partition'>): LogState {
  const { topicId, topicName, partition } = replica;
  const positions = { recoveryPoint: ZERO, highWatermark: ZERO, logStartOffset: ZERO };
  return {
    row: { topicId, topicName, partition, materialised: false, ...positions },
    files: undefined,
    endOffset: ZERO,
    epochs: new LeaderEpochCache(),
    producers: new ProducerState(),
    unsavedBytes: 0,
  };
}
