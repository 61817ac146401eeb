import {
  distinctBy,
  type ErrorCode,
  Errors,
  type LeaderEpoch,
  NO_EPOCH,
  type Offset,
  SHORT_STRING_BYTES_MAX,
  type Timestamp,
} from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { hasRemoteRecords } from '@moldau/metadata';
import type { Partition, TimedOffset } from '@moldau/replication';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { leaderPartition } from '../leader-partition.ts';

type PartitionRequest = RequestOf<'listOffsets'>['topics'][number]['partitions'][number];
type PartitionResult = ResponseInputOf<'listOffsets'>['topics'][number]['partitions'][number];

/** Negative timestamps select special offsets. The last two find nothing until records are uploaded. */
const LATEST = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
const EARLIEST_LOCAL = -4;
const LATEST_TIERED = -5;
const EARLIEST_PENDING_UPLOAD = -6;

/** The first API version that supports each special timestamp. */
const timestampSince: ReadonlyMap<number, number> = new Map([
  [MAX_TIMESTAMP, 7],
  [EARLIEST_LOCAL, 8],
  [LATEST_TIERED, 9],
  [EARLIEST_PENDING_UPLOAD, 11],
]);

/** The replica id of tools that compare replicas. Any replica serves them, up to its log end offset. */
const DEBUGGING_REPLICA_ID = -2;

const READ_COMMITTED = 1;

/** The first version whose response has a leader epoch. */
const FIRST_WITH_LEADER_EPOCH = 4;

/** Finds the first committed offset at or after a timestamp, or one of the special offsets. */
export function listOffsets(broker: ApiBroker): ApiHandler<'listOffsets'> {
  return apiHandler('listOffsets', (request, { apiVersion }, reply) => {
    const topics: { readonly name: string; readonly partitions: PartitionResult[] }[] = [];
    let pending = 1;
    const done = () => {
      if (--pending === 0) reply({ throttleTimeMs: 0, topics });
    };
    const repeated = repeatedPartitions(request);
    const reader = {
      isDebugging: request.replicaId === DEBUGGING_REPLICA_ID,
      readCommitted: request.isolationLevel === READ_COMMITTED,
    };
    for (const { name, partitions: named } of request.topics) {
      if (named.length === 0) continue;
      const again = repeated.get(name);
      const requested = again?.size === 0 ? named : distinctBy(named, ({ partitionIndex }) => partitionIndex);
      const partitions = new Array<PartitionResult>(requested.length);
      topics.push({ name, partitions });
      pending += requested.length;
      requested.forEach((partition, index) => {
        const { partitionIndex, timestamp } = partition;
        const isSupported = timestamp >= EARLIEST || apiVersion >= (timestampSince.get(timestamp) ?? Infinity);
        const unsupported = isSupported ? undefined : Errors.UNSUPPORTED_VERSION;
        const error = again?.has(partitionIndex) ? Errors.INVALID_REQUEST : unsupported;
        lookUp(broker, name, error ?? partition, reader, (result) => {
          partitions[index] = completedResult(partitionIndex, result, apiVersion);
          done();
        });
      });
    }
    done();
  });
}

/** Gives all results the same fields, which keeps their encoding fast. */
function completedResult(partitionIndex: number, result: Partial<PartitionResult>, version: number): PartitionResult {
  const { errorCode = Errors.NONE, timestamp = -1, offset = -1, leaderEpoch = NO_EPOCH } = result;
  return {
    partitionIndex,
    errorCode,
    timestamp,
    offset,
    leaderEpoch: version >= FIRST_WITH_LEADER_EPOCH ? leaderEpoch : NO_EPOCH,
  };
}

/** Finds duplicate partitions. Kafka rejects them, and each timestamp search costs a read. */
function repeatedPartitions({ topics }: RequestOf<'listOffsets'>): ReadonlyMap<string, ReadonlySet<number>> {
  const seen = new Map<string, Set<number>>();
  const repeated = new Map<string, Set<number>>();
  for (const { name, partitions } of topics) {
    // No topic has such a name, and a map of many takes quadratic time.
    if (name.length > SHORT_STRING_BYTES_MAX) continue;
    const before = seen.get(name) ?? new Set();
    const again = repeated.get(name) ?? new Set();
    for (const { partitionIndex } of partitions) (before.has(partitionIndex) ? again : before).add(partitionIndex);
    seen.set(name, before);
    repeated.set(name, again);
  }
  return repeated;
}

interface Reader {
  readonly isDebugging: boolean;
  readonly readCommitted: boolean;
}

type Done = (result: Partial<PartitionResult>) => void;

function lookUp(
  broker: ApiBroker,
  topicName: string,
  requested: PartitionRequest | ErrorCode,
  reader: Reader,
  done: Done,
): void {
  if (typeof requested === 'number') return done({ errorCode: requested });
  const currentLeaderEpoch = requested.currentLeaderEpoch as LeaderEpoch;
  const partition = leaderPartition(
    broker,
    topicName,
    requested.partitionIndex,
    currentLeaderEpoch,
    reader.isDebugging,
  );
  if (typeof partition === 'number') return done({ errorCode: partition });
  const { timestamp } = requested;
  if (reader.isDebugging) find(partition, timestamp, reader, done);
  else if (timestamp === LATEST || timestamp === MAX_TIMESTAMP)
    findConfirmed(broker, partition, timestamp, reader, done);
  else if (timestamp < 0) find(partition, timestamp, reader, done);
  else findByTime(broker, partition, timestamp, reader, done);
}

/**
 * A committed record that matches is correct even on a deposed leader. "Not found" is not, because a newer leader may
 * have a match, so that result needs a leadership check.
 */
function findByTime(broker: ApiBroker, partition: Partition, wanted: number, reader: Reader, done: Done): void {
  find(partition, wanted, reader, (result) => {
    if (result.offset === undefined && result.errorCode === Errors.NONE)
      findConfirmed(broker, partition, wanted, reader, done);
    else done(result);
  });
}

function findConfirmed(broker: ApiBroker, partition: Partition, wanted: number, reader: Reader, done: Done): void {
  broker.replicas.confirmEnd(partition, (isLeader) => {
    if (isLeader) find(partition, wanted, reader, done);
    else done({ errorCode: Errors.NOT_LEADER_OR_FOLLOWER });
  });
}

/** The leader epoch at an offset. A log that never had a record has no epochs, so it reports the current one. */
function epochAt({ log, leaderEpoch, remote }: Partition, offset: Offset): LeaderEpoch {
  return log.endOffset === 0 ? leaderEpoch : (remote ?? log).epochAt(offset);
}

function find(partition: Partition, wanted: number, reader: Reader, done: Done): void {
  const { isDebugging, readCommitted } = reader;
  const { log, leaderEpoch, remote } = partition;
  switch (wanted) {
    case EARLIEST:
      return done({ offset: partition.logStartOffset, leaderEpoch: epochAt(partition, partition.logStartOffset) });
    case EARLIEST_LOCAL:
      return done({ offset: log.startOffset, leaderEpoch: epochAt(partition, log.startOffset) });
    case LATEST_TIERED:
    case EARLIEST_PENDING_UPLOAD: {
      const pointer = remote?.pointer;
      if (!hasRemoteRecords(pointer)) return done({ offset: -1, leaderEpoch: NO_EPOCH });
      if (wanted === LATEST_TIERED) return done({ offset: pointer.endOffset - 1, leaderEpoch: pointer.lastEpoch });
      return done({ offset: pointer.endOffset, leaderEpoch: epochAt(partition, pointer.endOffset) });
    }
    case LATEST: {
      const latest = isDebugging
        ? { error: Errors.NONE, offset: log.endOffset }
        : partition.latestOffset(readCommitted);
      return done(latest.error === Errors.NONE ? { offset: latest.offset, leaderEpoch } : { errorCode: latest.error });
    }
  }
  search(partition, wanted === MAX_TIMESTAMP ? 'largest' : (wanted as Timestamp), reader, done);
}

function search(
  partition: Partition,
  timestamp: Timestamp | 'largest',
  { isDebugging, readCommitted }: Reader,
  done: Done,
): void {
  const { log, remote } = partition;
  const respond = (error: ErrorCode, found?: TimedOffset) => {
    if (error !== Errors.NONE) return done({ errorCode: error });
    // A new leader's high watermark may still be below records that its predecessor committed. A match there gets the
    // retriable error of `latestOffset` instead of "not found".
    const end = readCommitted ? log.lastStableOffset : partition.highWatermark;
    const isUncommitted = !isDebugging && found !== undefined && found.offset >= end;
    const errorCode = isUncommitted ? partition.latestOffset().error : Errors.NONE;
    if (found === undefined || isUncommitted) return done({ errorCode, leaderEpoch: NO_EPOCH });
    done({ offset: found.offset, timestamp: found.timestamp, leaderEpoch: found.leaderEpoch });
  };
  if (remote !== undefined) return remote.offsetForTimestamp(timestamp, respond);
  log.reader.offsetForTimestamp(timestamp, (error, found) =>
    respond(
      error ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE,
      found && { ...found, leaderEpoch: epochAt(partition, found.offset) },
    ),
  );
}
