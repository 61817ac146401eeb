import type { Offset } from '@moldau/core';
import { type CleanedPart, NEVER_CLEANED, type ReplicaRow } from '../directory/replica-rows.ts';

/** The fields of `Log` that go into its checkpoint. */
interface RowedLog extends Pick<ReplicaRow, 'topicId' | 'topicName' | 'partition' | 'highWatermark'> {
  readonly flushedOffset: Offset;
  readonly startOffset: Offset;
  readonly cleaned: CleanedPart;
}

export function rowOf(log: RowedLog, materialised: boolean, resetting: boolean, transactionsFrom?: Offset): ReplicaRow {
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
    ...(log.cleaned !== NEVER_CLEANED && log.cleaned),
  };
}
