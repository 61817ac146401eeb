import { Errors, type LeaderEpoch, type Offset } from '@moldau/core';
import { baseOffset, batchBytes, checkBatch, leaderEpochOf, nextOffset } from '@moldau/records';
import { isCompactionGap } from '../compaction/is-compaction-gap.ts';
import type { Rejection } from './prepare-append.ts';

export interface ReplicaEnd {
  readonly endOffset: Offset;
  readonly lastEpoch: LeaderEpoch;
  /** Below this offset, compaction may have left gaps between batches. */
  readonly gapsBelow: Offset;
  /** The log has no records, so its first batch may start below the log start offset. */
  readonly empty: boolean;
}

/** Checks batches from the leader: valid checksums, consecutive offsets, and epochs that never decrease (P5, P27). */
export function checkReplicatedBatches(batches: Buffer, end: ReplicaEnd): Rejection | undefined {
  let next = end.endOffset;
  let epoch = end.lastEpoch;
  for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
    const fault = checkBatch(batches, at, batches.length);
    if (fault !== undefined) return { error: fault.error, message: fault.reason };
    const base = baseOffset(batches, at);
    const overlaps = at === 0 && end.empty && base < next && nextOffset(batches, at) > next;
    const isGap = isCompactionGap(next, base, end.gapsBelow);
    if (base !== next && !overlaps && !isGap) {
      return {
        error: Errors.OFFSET_OUT_OF_RANGE,
        message: `expected a replicated batch at offset ${next}, but got ${base}`,
      };
    }
    if (leaderEpochOf(batches, at) < epoch) {
      const message = `the batch's leader epoch ${leaderEpochOf(batches, at)} is older than the log's epoch ${epoch}`;
      return { error: Errors.FENCED_LEADER_EPOCH, message };
    }
    next = nextOffset(batches, at);
    epoch = leaderEpochOf(batches, at);
  }
  return undefined;
}
