import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import type { EpochEnd, SnapshotId } from './messages.ts';
import type { RaftLogView } from './raft-log.ts';

/** How a replica's log end relates to the leader's log. */
export type FetchPosition =
  | { readonly kind: 'matches' }
  | { readonly kind: 'diverges'; readonly at: EpochEnd }
  | { readonly kind: 'behind'; readonly snapshot: SnapshotId };

const MATCHES: FetchPosition = { kind: 'matches' };

/**
 * Validates a fetch. Two logs with a record of the same epoch at the same offset are identical up to that record, so
 * comparing the last record is enough. A diverged replica is sent back to the end of the last epoch that both may
 * share, one epoch at a time (KIP-101, KIP-279). Truncating to its own high watermark instead could lose committed
 * records.
 */
export function fetchPosition(log: RaftLogView, fetchOffset: Offset, lastFetchedEpoch: LeaderEpoch): FetchPosition {
  const held = log.endOffsetForEpoch(lastFetchedEpoch);
  if (fetchOffset >= log.startOffset && (held.epoch !== NO_EPOCH || log.startOffset === 0)) {
    const matches = held.epoch === lastFetchedEpoch && fetchOffset <= held.endOffset;
    return matches ? MATCHES : { kind: 'diverges', at: held };
  }
  // The replica needs deleted records. Records are deleted only if a snapshot covers them, so it gets that snapshot.
  return log.latestSnapshot === undefined
    ? { kind: 'diverges', at: held }
    : { kind: 'behind', snapshot: log.latestSnapshot };
}

/** The offset to which a replica truncates when the leader reports divergence at `leaderEnd`. */
export function truncationPoint(log: RaftLogView, leaderEnd: EpochEnd): Offset {
  const own = log.endOffsetForEpoch(leaderEnd.epoch);
  return own.epoch === leaderEnd.epoch && leaderEnd.endOffset < own.endOffset ? leaderEnd.endOffset : own.endOffset;
}
