import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import type { EpochEnd, ReplicaLog } from './replica-log.ts';

type EpochLog = Pick<ReplicaLog, 'startOffset' | 'endOffset' | 'endOffsetForEpoch'>;

/**
 * Leader's side of truncation by epoch (KIP-101, 279, 595): compares what a reader has before `fetchOffset` with the log.
 * Undefined: the reader's log is a prefix of this one. Otherwise the largest epoch they may share, and where it ends here.
 */
export function divergence(log: EpochLog, fetchOffset: Offset, lastFetchedEpoch: LeaderEpoch): EpochEnd | undefined {
  if (lastFetchedEpoch === NO_EPOCH || fetchOffset <= log.startOffset) return undefined;
  const shared = log.endOffsetForEpoch(lastFetchedEpoch);
  if (shared.epoch === lastFetchedEpoch && fetchOffset <= shared.endOffset) return undefined;
  // Nothing so old is left here: all the reader has beyond the start is of another history.
  return shared.epoch === NO_EPOCH ? { epoch: lastFetchedEpoch, endOffset: log.startOffset } : shared;
}

/**
 * Follower's side: where to cut after such an answer. Always below the end that was asked about, so that asking again comes
 * to an end. The HighWatermark has no say: a follower's may be behind what was acknowledged (KIP-101).
 */
export function truncationPoint(log: EpochLog, leader: EpochEnd): Offset {
  const own = log.endOffsetForEpoch(leader.epoch);
  const end = own.epoch === NO_EPOCH ? log.startOffset : own.endOffset;
  return Math.min(end, leader.endOffset, log.endOffset) as Offset;
}
