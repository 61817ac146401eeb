import { type ErrorCode, Errors, type LeaderEpoch, type Offset } from '@moldau/core';
import { baseOffset } from '@moldau/records';
import { truncationPoint } from '../divergence.ts';
import type { Partition } from '../partition.ts';
import type { EpochEnd, ReplicaLog } from '../replica-log.ts';

/** What a leader answers a follower, besides errors. */
export interface LeaderAnswer {
  /** Leader epoch and log end of the follower that this answers. By now it may have others. */
  readonly leaderEpoch: LeaderEpoch;
  readonly fetchOffset: Offset;
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
  readonly records: Buffer;
  readonly gapsBelow: Offset;
  readonly allHave: Offset;
  readonly goneTo: Offset;
  readonly compacts: boolean;
}

export type CopyResult = 'outdated' | { readonly error: ErrorCode; readonly message?: string };

const DONE: CopyResult = { error: Errors.NONE };

/** Takes over records, HighWatermark and log start of the leader. */
export function copyFromLeader(partition: Partition, answer: LeaderAnswer): CopyResult {
  if (!isCurrent(partition, answer)) return 'outdated';
  const { log } = partition;
  log.allHave = answer.compacts ? answer.allHave : undefined;
  if (lacksDeletions(log, answer)) {
    log.resetTo(answer.logStartOffset);
    return DONE;
  }
  if (answer.records.length > 0) {
    if (answer.fetchOffset < answer.gapsBelow) log.expectGaps(answer.gapsBelow, answer.goneTo);
    if (beginsWithinBatch(log, answer)) log.resetTo(log.endOffset);
    const append = log.appendAsFollower(answer.records);
    if (append.error !== Errors.NONE) return append;
  }
  if (answer.logStartOffset > log.startOffset) log.raiseStartOffset(answer.logStartOffset);
  partition.leaderCommitted(answer.highWatermark);
  return DONE;
}

/** The logs differ somewhere before `fetchOffset`: cuts off what the leader cannot have (KIP-101, 279, 595). */
export function truncateToLeader(partition: Partition, answer: LeaderAnswer, shared: EpochEnd): CopyResult {
  if (!isCurrent(partition, answer)) return 'outdated';
  partition.log.truncateTo(truncationPoint(partition.log, shared));
  return DONE;
}

/** The leader's log does not reach back to the end of this one, or they have nothing in common: begins at its start. */
export function restartFromLeader(partition: Partition, answer: LeaderAnswer): CopyResult {
  if (!isCurrent(partition, answer)) return 'outdated';
  partition.log.resetTo(answer.logStartOffset);
  return DONE;
}

/**
 * The leader's log begins where this one ends, within a batch, so that the records before it are of another history. Only
 * an empty log takes such a batch. Emptying this one loses nothing committed: the leader has deleted all that is here, and
 * what it deletes is committed, so replicas in sync have that batch whole and never come here.
 */
function beginsWithinBatch(log: ReplicaLog, { records, logStartOffset }: LeaderAnswer): boolean {
  const { startOffset, endOffset } = log;
  return startOffset < endOffset && endOffset === logStartOffset && baseOffset(records) < endOffset;
}

/**
 * The leader took deletions out of its log that this one would have come to next. What it has of their keys would live on, so it
 * begins again from the start.
 */
function lacksDeletions({ startOffset, endOffset, cleaned }: ReplicaLog, { goneTo }: LeaderAnswer): boolean {
  return startOffset < endOffset && endOffset < goneTo && cleaned.goneTo < goneTo;
}

function isCurrent({ role, log }: Partition, { leaderEpoch, fetchOffset }: LeaderAnswer): boolean {
  return role.kind === 'follower' && role.leaderEpoch === leaderEpoch && log.endOffset === fetchOffset;
}
