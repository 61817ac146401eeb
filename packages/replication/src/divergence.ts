import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import type { EpochEnd, ReplicaLog } from './replica-log.ts';

type EpochLog = Pick<ReplicaLog, 'startOffset' | 'endOffset' | 'endOffsetForEpoch'>;

/**
 * The leader's side of truncation by leader epoch (KIP-101, KIP-279, KIP-595). Returns undefined if the fetcher's log
 * up to `fetchOffset` is a prefix of this log. Otherwise returns the largest epoch that both may share and its end
 * offset here.
 */
export function divergence(log: EpochLog, fetchOffset: Offset, lastFetchedEpoch: LeaderEpoch): EpochEnd | undefined {
  if (lastFetchedEpoch === NO_EPOCH || fetchOffset <= log.startOffset) return undefined;
  const shared = log.endOffsetForEpoch(lastFetchedEpoch);
  if (shared.epoch === lastFetchedEpoch && fetchOffset <= shared.endOffset) return undefined;
  // This log has no epoch that old, so all of the fetcher's records beyond the log start offset have diverged.
  return shared.epoch === NO_EPOCH ? { epoch: lastFetchedEpoch, endOffset: log.startOffset } : shared;
}

/**
 * The follower's side: the offset to truncate to, given the leader's result of `divergence`. It is always below the
 * previous fetch offset, so repeated truncation terminates. Truncating to the follower's high watermark instead could
 * remove acknowledged records (KIP-101).
 */
export function truncationPoint(log: EpochLog, leader: EpochEnd): Offset {
  const own = log.endOffsetForEpoch(leader.epoch);
  const end = own.epoch === NO_EPOCH ? log.startOffset : own.endOffset;
  return Math.min(end, leader.endOffset, log.endOffset) as Offset;
}
