import type { Offset } from '@moldau/core';
import { type CompactionOffsets, NEVER_CLEANED, type ReplicaCheckpoint } from '../directory/replica-checkpoints.ts';

/** The fields of `Log` that go into its checkpoint. */
interface CheckpointedLog extends Pick<ReplicaCheckpoint, 'topicId' | 'topicName' | 'partition' | 'highWatermark'> {
  readonly flushedOffset: Offset;
  readonly startOffset: Offset;
  readonly cleaned: CompactionOffsets;
  readonly journalTag: number | undefined;
}

export function checkpointOf(
  log: CheckpointedLog,
  materialised: boolean,
  resetting: boolean,
  transactionsFrom?: Offset,
): ReplicaCheckpoint {
  return {
    topicId: log.topicId,
    topicName: log.topicName,
    partition: log.partition,
    materialised,
    recoveryPoint: log.flushedOffset,
    highWatermark: log.highWatermark,
    logStartOffset: log.startOffset,
    ...(transactionsFrom !== undefined && { transactionsFrom }),
    resetting,
    ...(log.journalTag !== undefined && { journalTag: log.journalTag }),
    ...(log.cleaned !== NEVER_CLEANED && log.cleaned),
  };
}
