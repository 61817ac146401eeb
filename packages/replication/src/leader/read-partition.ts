import {
  type ErrorCode,
  Errors,
  type FileRegion,
  type LeaderEpoch,
  NO_EPOCH,
  type NodeId,
  type Offset,
  releaseAll,
} from '@moldau/core';
import { nothingAt } from '@moldau/storage';
import { divergence } from '../divergence.ts';
import type { RemoteLog } from '../remote/remote-log.ts';
import type { EpochEnd, LogRead, ReplicaLog } from '../replica-log.ts';
import type { ReplicaRole } from '../replica-role.ts';
import { EmptyRanges, hasOnlyEmptyBatches, withoutEmptyBatches } from './empty-batches.ts';
import type { Leadership } from './leadership.ts';

export interface PartitionFetch {
  readonly fetchOffset: Offset;
  readonly maxBytes: number;
  /** Return the first batch even if it is larger than `maxBytes`. */
  readonly atLeastOne: boolean;
  /** The leader epoch that the consumer knows, or NO_EPOCH if it sent none. */
  readonly leaderEpoch: LeaderEpoch;
  /** The leader epoch of the record before `fetchOffset`, or NO_EPOCH if the consumer sent none. */
  readonly lastFetchedEpoch: LeaderEpoch;
  /** The consumer may fetch from a follower (KIP-392). */
  readonly fromFollowers?: boolean | undefined;
  /** The consumer cannot decompress zstd. */
  readonly lacksZstd?: boolean | undefined;
  /** The consumer has `isolation.level=read_committed`. */
  readonly readCommitted?: boolean | undefined;
  /** The read may return ranges of segment files for `sendfile`. The caller must send or hold them synchronously. */
  readonly takesRegions?: boolean | undefined;
  /** The reader gets every batch as it is stored, as a mirror must. */
  readonly takesEmptyBatches?: boolean | undefined;
  /** The consumer's rack, if the leader may redirect it to a preferred read replica. */
  readonly rack?: string | undefined;
}

export type PartitionRead =
  | LogRead<Buffer | FileRegion>
  | { readonly kind: 'diverging'; readonly end: EpochEnd }
  /** The consumer should fetch from this replica in its own rack. */
  | { readonly kind: 'preferred-replica'; readonly replica: NodeId };

export interface OtherReplicas {
  /** The follower in that rack to read from, or undefined if the leader should serve the fetch. */
  preferredReadReplica(leadership: Leadership, rack: string, offset: Offset): NodeId | undefined;
}

interface ReadablePartition {
  readonly log: ReplicaLog;
  readonly role: ReplicaRole;
  readonly leaderEpoch: LeaderEpoch;
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
  readonly isZstd: boolean;
  emptyRanges: EmptyRanges | undefined;
  readonly remote?: RemoteLog | undefined;
  checkLeader(leaderEpoch: LeaderEpoch, orFollows?: boolean): ErrorCode;
}

const OUT_OF_RANGE = { kind: 'error', error: Errors.OFFSET_OUT_OF_RANGE } as const;
/** OFFSET_OUT_OF_RANGE for an offset that a newer leader may have. `needsLeadershipCheck` compares it by identity. */
const BEYOND_END = { ...OUT_OF_RANGE };

/** Whether the read makes the consumer give up its position, and would be wrong if this broker had been deposed. */
export function needsLeadershipCheck(read: PartitionRead): boolean {
  return read === BEYOND_END || read.kind === 'diverging';
}

/** Reads for a consumer, up to the high watermark or, under read_committed, the last stable offset. */
export function readPartition(
  partition: ReadablePartition,
  fetch: PartitionFetch,
  others: OtherReplicas,
): PartitionRead {
  const { log, role, leaderEpoch, remote } = partition;
  const { fetchOffset, rack } = fetch;
  const error = partition.checkLeader(fetch.leaderEpoch, fetch.fromFollowers);
  if (error !== Errors.NONE) return { kind: 'error', error };
  if (fetch.lacksZstd && partition.isZstd) return { kind: 'error', error: Errors.UNSUPPORTED_COMPRESSION_TYPE };
  if (role.kind !== 'leader') return readOnFollower(partition, fetch);
  if (fetchOffset < partition.logStartOffset) return OUT_OF_RANGE;
  // The consumer names an epoch that this leader does not know, so its end offset cannot be determined here.
  if (fetch.lastFetchedEpoch > leaderEpoch) return BEYOND_END;
  // Check divergence before the range: a consumer of truncated records may be beyond the log end offset.
  const end = remote ? tieredDivergence(log, remote, fetch) : divergence(log, fetchOffset, fetch.lastFetchedEpoch);
  if (end === Errors.OFFSET_NOT_AVAILABLE) return nothingAt(fetchOffset);
  if (typeof end === 'number') return { kind: 'error', error: end };
  if (end !== undefined) return { kind: 'diverging', end };
  if (fetchOffset > log.endOffset) return BEYOND_END;
  // Redirect only after these checks, because a follower does not report divergence to consumers.
  const replica = rack && others.preferredReadReplica(role, rack, fetchOffset);
  return replica ? { kind: 'preferred-replica', replica } : readVisible(partition, fetch);
}

/** Like `divergence`, with the epochs of the remote records. A read of the local log does not wait for those (TS6). */
export function tieredDivergence(
  log: ReplicaLog,
  remote: RemoteLog,
  { fetchOffset, lastFetchedEpoch }: Pick<PartitionFetch, 'fetchOffset' | 'lastFetchedEpoch'>,
): EpochEnd | ErrorCode | undefined {
  const { startOffset } = remote;
  if (lastFetchedEpoch === NO_EPOCH || fetchOffset <= startOffset) return undefined;
  const shared = remote.endOffsetForEpoch(lastFetchedEpoch);
  if (typeof shared === 'number') return fetchOffset === log.startOffset ? undefined : shared;
  const whole = { startOffset, endOffset: log.endOffset, endOffsetForEpoch: () => shared };
  return divergence(whole, fetchOffset, lastFetchedEpoch);
}

export function isOutOfRange(log: ReplicaLog, offset: Offset): boolean {
  return offset < log.startOffset || offset > log.endOffset;
}

/** Reads on a follower. Beyond its log end offset the consumer is sent back to the leader, which knows the true end. */
function readOnFollower(partition: ReadablePartition, fetch: PartitionFetch): LogRead<Buffer | FileRegion> {
  if (fetch.fetchOffset > partition.log.endOffset) return { kind: 'error', error: Errors.OFFSET_NOT_AVAILABLE };
  if (fetch.fetchOffset < partition.logStartOffset) return OUT_OF_RANGE;
  return readVisible(partition, fetch);
}

/** Returns the first read from the fetch offset on that has a record, or else the one that reaches the end. */
function readVisible(partition: ReadablePartition, fetch: PartitionFetch): LogRead<Buffer | FileRegion> {
  const { fetchOffset } = fetch;
  if (fetch.takesEmptyBatches) return readBatches(partition, fetch, fetchOffset);
  const { log } = partition;
  const end = fetch.readCommitted ? log.lastStableOffset : partition.highWatermark;
  if (partition.emptyRanges && partition.emptyRanges.generation !== log.generation) partition.emptyRanges = undefined;
  for (let from = partition.emptyRanges?.skip(fetchOffset, end) ?? fetchOffset; ;) {
    const read = readBatches(partition, fetch, from);
    if (read.kind === 'error') return read;
    if (read.kind === 'cold') return { kind: 'cold', from };
    if (read.bytes === 0) return from === fetchOffset ? read : nothingAt(fetchOffset);
    if (read.next >= end || !hasOnlyEmptyBatches(read)) return withoutEmptyBatches(read);
    releaseAll(read.holds);
    from = read.next;
    partition.emptyRanges ??= new EmptyRanges(log.generation);
    partition.emptyRanges.add(fetchOffset, from);
  }
}

function readBatches(
  { log, highWatermark, remote }: ReadablePartition,
  fetch: PartitionFetch,
  fetchOffset: Offset,
): LogRead<Buffer | FileRegion> {
  const { maxBytes, atLeastOne, readCommitted } = fetch;
  const end = readCommitted ? log.lastStableOffset : highWatermark;
  if (fetchOffset >= end || (maxBytes <= 0 && !atLeastOne)) return nothingAt(fetchOffset);
  if (remote && fetchOffset < log.startOffset) return remote.read(fetchOffset, maxBytes, atLeastOne, !!readCommitted);
  if (fetch.takesRegions && log.reader.readParts)
    return log.reader.readParts(fetchOffset, maxBytes, atLeastOne, !!readCommitted);
  if (readCommitted) return log.reader.readCommitted(fetchOffset, maxBytes, atLeastOne);
  return log.reader.read(fetchOffset, highWatermark, maxBytes, atLeastOne);
}
