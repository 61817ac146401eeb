import type { LeaderEpoch, Offset } from '@moldau/core';
import { type CompactionOffsets, NEVER_CLEANED, type ReplicaCheckpoint } from '../directory/replica-checkpoints.ts';

/** The fields of `Log` that go into its checkpoint. */
interface CheckpointedLog extends Pick<ReplicaCheckpoint, 'topicId' | 'topicName' | 'partition' | 'highWatermark'> {
  readonly isMaterialized: boolean;
  readonly isDeleting: boolean;
  readonly flushedOffset: Offset;
  readonly startOffset: Offset;
  readonly cleaned: CompactionOffsets;
  readonly journalTag: number | undefined;
  readonly cutEpoch: LeaderEpoch | undefined;
  readonly producers: {
    readonly promotion: ReplicaCheckpoint['promotion'];
    readonly pendingMarkers: ReplicaCheckpoint['pendingMarkers'];
  };
}

/** The fields that come from parts of the log that may not exist. */
interface OptionalState {
  readonly resetting: boolean;
  readonly swap: ReplicaCheckpoint['swap'];
  readonly transactionsFrom: Offset | undefined;
  readonly segmentsFlushedOffset: Offset | undefined;
}

/** A crash before the seed is on disk leaves a log that is empty at offset 0, not one that lacks producers (TS5). */
const UNSEEDED = { recoveryPoint: 0 as Offset, highWatermark: 0 as Offset, logStartOffset: 0 as Offset };

/** Each checkpoint replaces the previous one, so it must record all work that is in progress. */
export function checkpointOf(
  log: CheckpointedLog,
  { resetting, swap, transactionsFrom, segmentsFlushedOffset = log.flushedOffset }: OptionalState,
): ReplicaCheckpoint {
  const { pendingMarkers } = log.producers;
  return {
    topicId: log.topicId,
    topicName: log.topicName,
    partition: log.partition,
    materialised: log.isMaterialized,
    recoveryPoint: log.flushedOffset,
    highWatermark: log.highWatermark,
    logStartOffset: log.startOffset,
    ...(transactionsFrom !== undefined && { transactionsFrom }),
    resetting,
    ...(log.isDeleting && { deleting: true }),
    ...(swap !== undefined && { swap }),
    ...(log.journalTag !== undefined && { journalTag: log.journalTag }),
    ...(segmentsFlushedOffset < log.flushedOffset && { journaledFrom: segmentsFlushedOffset }),
    ...(log.cutEpoch !== undefined && { cutEpoch: log.cutEpoch }),
    ...(log.producers.promotion !== undefined && { promotion: log.producers.promotion }),
    ...(log.cleaned !== NEVER_CLEANED && log.cleaned),
    ...((log.cleaned !== NEVER_CLEANED || transactionsFrom !== undefined) && { repaired: true }),
    ...(pendingMarkers !== undefined && (resetting ? UNSEEDED : { pendingMarkers })),
  };
}
