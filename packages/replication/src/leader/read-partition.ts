import { type ErrorCode, Errors, type FileRegion, type LeaderEpoch, type NodeId, type Offset } from '@moldau/core';
import { divergence } from '../divergence.ts';
import type { EpochEnd, LogRead, ReplicaLog } from '../replica-log.ts';
import type { ReplicaRole } from '../replica-role.ts';
import type { Leadership } from './leadership.ts';

export interface PartitionFetch {
  readonly fetchOffset: Offset;
  readonly maxBytes: number;
  /** The first batch comes whole even when it is larger than `maxBytes`. */
  readonly atLeastOne: boolean;
  /** The leader epoch the reader knows; NO_EPOCH: it does not say. */
  readonly leaderEpoch: LeaderEpoch;
  /** Epoch of the record before `fetchOffset`; NO_EPOCH: it does not say. */
  readonly lastFetchedEpoch: LeaderEpoch;
  /** The reader takes records from a follower, too (KIP-392). */
  readonly fromFollowers?: boolean | undefined;
  /** The reader cannot unpack zstd. */
  readonly lacksZstd?: boolean | undefined;
  /** Only transactions that were committed. */
  readonly readCommitted?: boolean | undefined;
  /** Its connection takes regions. They last for this event: see FileRegion. */
  readonly takesRegions?: boolean | undefined;
  /** Where the reader is, if the leader may send it to a nearer replica. */
  readonly rack?: string | undefined;
}

export type PartitionRead =
  | LogRead<Buffer | FileRegion>
  | { readonly kind: 'diverging'; readonly end: EpochEnd }
  /** This replica stands nearer to the reader. */
  | { readonly kind: 'preferred-replica'; readonly replica: NodeId };

export interface OtherReplicas {
  /** A follower in that rack to read from, undefined where the leader serves best. */
  preferredReadReplica(leadership: Leadership, rack: string, offset: Offset): NodeId | undefined;
}

/** What a reader may ask of a partition. */
interface ReadablePartition {
  readonly log: ReplicaLog;
  readonly role: ReplicaRole;
  readonly leaderEpoch: LeaderEpoch;
  readonly highWatermark: Offset;
  readonly isZstd: boolean;
  checkLeader(leaderEpoch: LeaderEpoch, orFollows?: boolean): ErrorCode;
}

const OUT_OF_RANGE = { kind: 'error', error: Errors.OFFSET_OUT_OF_RANGE } as const;
/** The same error, for a position that a newer leader may have. */
const BEYOND_END = { ...OUT_OF_RANGE };

/** Whether the read makes the consumer give up its position, and would be wrong if this broker had been deposed. */
export function needsLeadershipCheck(read: PartitionRead): boolean {
  return read === BEYOND_END || read.kind === 'diverging';
}

/** What a consumer gets: nothing at or above the HighWatermark, or the last stable offset. */
export function readPartition(
  partition: ReadablePartition,
  fetch: PartitionFetch,
  others: OtherReplicas,
): PartitionRead {
  const { log, role, leaderEpoch } = partition;
  const { fetchOffset, rack } = fetch;
  const error = partition.checkLeader(fetch.leaderEpoch, fetch.fromFollowers);
  if (error !== Errors.NONE) return { kind: 'error', error };
  if (fetch.lacksZstd && partition.isZstd) return { kind: 'error', error: Errors.UNSUPPORTED_COMPRESSION_TYPE };
  if (role.kind !== 'leader') return readCopy(partition, fetch);
  if (fetchOffset < log.startOffset) return OUT_OF_RANGE;
  // Nobody can have read what an epoch to come has written: where it ends is nothing to go by.
  if (fetch.lastFetchedEpoch > leaderEpoch) return BEYOND_END;
  // Before the end is compared: a reader of records that are gone may have read more than there is now.
  const end = divergence(log, fetchOffset, fetch.lastFetchedEpoch);
  if (end !== undefined) return { kind: 'diverging', end };
  if (isOutOfRange(log, fetchOffset)) return BEYOND_END;
  // Only now: a follower does not tell readers that their log is another one.
  const replica = rack && others.preferredReadReplica(role, rack, fetchOffset);
  return replica ? { kind: 'preferred-replica', replica } : readVisible(partition, fetch);
}

export function isOutOfRange(log: ReplicaLog, offset: Offset): boolean {
  return offset < log.startOffset || offset > log.endOffset;
}

/** From a follower. What it lacks sends them back to the leader, which alone knows if it is there. */
function readCopy(partition: ReadablePartition, fetch: PartitionFetch): LogRead<Buffer | FileRegion> {
  if (fetch.fetchOffset > partition.log.endOffset) return { kind: 'error', error: Errors.OFFSET_NOT_AVAILABLE };
  if (isOutOfRange(partition.log, fetch.fetchOffset)) return OUT_OF_RANGE;
  return readVisible(partition, fetch);
}

function readVisible({ log, highWatermark }: ReadablePartition, fetch: PartitionFetch): LogRead<Buffer | FileRegion> {
  const { fetchOffset, maxBytes, atLeastOne, readCommitted } = fetch;
  const end = readCommitted ? log.lastStableOffset : highWatermark;
  if (fetchOffset >= end || (maxBytes <= 0 && !atLeastOne)) {
    return { kind: 'served', batches: [], bytes: 0, next: fetchOffset };
  }
  if (fetch.takesRegions && log.readParts) return log.readParts(fetchOffset, maxBytes, atLeastOne, !!readCommitted);
  if (readCommitted) return log.readCommitted(fetchOffset, maxBytes, atLeastOne);
  return log.read(fetchOffset, highWatermark, maxBytes, atLeastOne);
}
