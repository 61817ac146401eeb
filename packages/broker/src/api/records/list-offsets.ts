import {
  distinctBy,
  type ErrorCode,
  Errors,
  getOrCreate,
  type LeaderEpoch,
  NO_EPOCH,
  type Offset,
  SHORT_STRING_BYTES_MAX,
  type Timestamp,
} from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { hasRemoteRecords } from '@moldau/metadata';
import type { Partition, TimedOffset } from '@moldau/replication';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { leaderPartition } from '../leader-partition.ts';

type PartitionRequest = RequestOf<'listOffsets'>['topics'][number]['partitions'][number];

/** A partition's part of the response. All have the same fields, which keeps their encoding fast. */
interface Result {
  readonly partitionIndex: number;
  errorCode: ErrorCode;
  timestamp: number;
  offset: number;
  leaderEpoch: number;
}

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
    const topics: { readonly name: string; readonly partitions: readonly Result[] }[] = [];
    let pending = 1;
    const reader: Reader = {
      isDebugging: request.replicaId === DEBUGGING_REPLICA_ID,
      readCommitted: request.isolationLevel === READ_COMMITTED,
      complete(result, errorCode, offset = -1, leaderEpoch = NO_EPOCH) {
        result.errorCode = errorCode;
        result.offset = offset;
        if (apiVersion >= FIRST_WITH_LEADER_EPOCH) result.leaderEpoch = leaderEpoch;
        done();
      },
    };
    const done = () => {
      if (--pending === 0) reply({ throttleTimeMs: 0, topics });
    };
    const repeated = repeatedPartitions(request);
    for (const { name, partitions: named } of request.topics) {
      if (named.length === 0) continue;
      const again = repeated.get(name);
      const requested = again === undefined ? named : distinctBy(named, ({ partitionIndex }) => partitionIndex);
      pending += requested.length;
      const partitions = requested.map((partition) => {
        const { partitionIndex, timestamp } = partition;
        const result = { partitionIndex, errorCode: Errors.NONE, timestamp: -1, offset: -1, leaderEpoch: NO_EPOCH };
        const isSupported = timestamp >= EARLIEST || apiVersion >= (timestampSince.get(timestamp) ?? Infinity);
        if (again?.has(partitionIndex)) reader.complete(result, Errors.INVALID_REQUEST);
        else if (isSupported) lookUp(broker, name, partition, reader, result);
        else reader.complete(result, Errors.UNSUPPORTED_VERSION);
        return result;
      });
      topics.push({ name, partitions });
    }
    done();
  });
}

/** Finds duplicate partitions. Kafka rejects them, and each timestamp search costs a read. */
function repeatedPartitions({ topics }: RequestOf<'listOffsets'>): ReadonlyMap<string, ReadonlySet<number>> {
  // Each entry has one bit for each of 32 partitions, so the map of a topic rarely has to grow.
  const seen = new Map<string, Map<number, number>>();
  const repeated = new Map<string, Set<number>>();
  for (const { name, partitions } of topics) {
    // No topic has such a name, and a map of many takes quadratic time.
    if (name.length > SHORT_STRING_BYTES_MAX) continue;
    const words = getOrCreate(seen, name, () => new Map());
    for (const { partitionIndex } of partitions) {
      const word = words.get(partitionIndex >> 5) ?? 0;
      const bit = 1 << (partitionIndex & 31);
      if ((word & bit) === 0) words.set(partitionIndex >> 5, word | bit);
      else getOrCreate(repeated, name, () => new Set()).add(partitionIndex);
    }
  }
  return repeated;
}

/** What the partitions of one request share, so that each allocates little more than its result. */
interface Reader {
  readonly isDebugging: boolean;
  readonly readCommitted: boolean;
  /** Called once for each result. */
  complete(result: Result, errorCode: ErrorCode, offset?: number, leaderEpoch?: number): void;
}

function lookUp(
  broker: ApiBroker,
  topicName: string,
  requested: PartitionRequest,
  reader: Reader,
  result: Result,
): void {
  const { partitionIndex, currentLeaderEpoch, timestamp } = requested;
  const { isDebugging } = reader;
  const partition = leaderPartition(broker, topicName, partitionIndex, currentLeaderEpoch as LeaderEpoch, isDebugging);
  if (typeof partition === 'number') reader.complete(result, partition);
  else if (isDebugging) find(partition, timestamp, reader, result);
  else if (timestamp === LATEST || timestamp === MAX_TIMESTAMP)
    findConfirmed(broker, partition, timestamp, reader, result);
  else if (timestamp < 0) find(partition, timestamp, reader, result);
  else findByTime(broker, partition, timestamp, reader, result);
}

/**
 * A committed record that matches is correct even on a deposed leader. "Not found" is not, because a newer leader may
 * have a match, so that result needs a leadership check.
 */
function findByTime(broker: ApiBroker, partition: Partition, wanted: number, reader: Reader, result: Result): void {
  search(partition, wanted as Timestamp, reader, result, () =>
    findConfirmed(broker, partition, wanted, reader, result),
  );
}

function findConfirmed(broker: ApiBroker, partition: Partition, wanted: number, reader: Reader, result: Result): void {
  broker.replicas.confirmEnd(partition, (isLeader) => {
    if (isLeader) find(partition, wanted, reader, result);
    else reader.complete(result, Errors.NOT_LEADER_OR_FOLLOWER);
  });
}

/** The leader epoch at an offset. A log that never had a record has no epochs, so it reports the current one. */
function epochAt({ log, leaderEpoch, remote }: Partition, offset: Offset): LeaderEpoch {
  return log.endOffset === 0 ? leaderEpoch : (remote ?? log).epochAt(offset);
}

function find(partition: Partition, wanted: number, reader: Reader, result: Result): void {
  const { log, leaderEpoch, remote } = partition;
  switch (wanted) {
    case EARLIEST:
      return reader.complete(
        result,
        Errors.NONE,
        partition.logStartOffset,
        epochAt(partition, partition.logStartOffset),
      );
    case EARLIEST_LOCAL:
      return reader.complete(result, Errors.NONE, log.startOffset, epochAt(partition, log.startOffset));
    case LATEST_TIERED:
    case EARLIEST_PENDING_UPLOAD: {
      const pointer = remote?.pointer;
      if (!hasRemoteRecords(pointer)) return reader.complete(result, Errors.NONE);
      const { endOffset, lastEpoch } = pointer;
      if (wanted === LATEST_TIERED) return reader.complete(result, Errors.NONE, endOffset - 1, lastEpoch);
      return reader.complete(result, Errors.NONE, endOffset, epochAt(partition, endOffset));
    }
    case LATEST: {
      if (reader.isDebugging) return reader.complete(result, Errors.NONE, log.endOffset, leaderEpoch);
      const { error, offset } = partition.latestOffset(reader.readCommitted);
      return error === Errors.NONE
        ? reader.complete(result, error, offset, leaderEpoch)
        : reader.complete(result, error);
    }
  }
  const timestamp = wanted === MAX_TIMESTAMP ? 'largest' : (wanted as Timestamp);
  search(partition, timestamp, reader, result, () => reader.complete(result, Errors.NONE));
}

/** Completes the result, or calls `notFound` instead. */
function search(
  partition: Partition,
  timestamp: Timestamp | 'largest',
  reader: Reader,
  result: Result,
  notFound: () => void,
): void {
  const { isDebugging, readCommitted } = reader;
  const { log, remote } = partition;
  const respond = (error: ErrorCode, found?: TimedOffset) => {
    if (error !== Errors.NONE) return reader.complete(result, error);
    // A new leader's high watermark may still be below records that its predecessor committed. A match there gets the
    // retriable error of `latestOffset` instead of "not found".
    const end = readCommitted ? log.lastStableOffset : partition.highWatermark;
    const isUncommitted = !isDebugging && found !== undefined && found.offset >= end;
    const errorCode = isUncommitted ? partition.latestOffset().error : Errors.NONE;
    if (errorCode !== Errors.NONE) return reader.complete(result, errorCode);
    if (found === undefined || isUncommitted) return notFound();
    result.timestamp = found.timestamp;
    reader.complete(result, Errors.NONE, found.offset, found.leaderEpoch);
  };
  if (remote !== undefined) return remote.offsetForTimestamp(timestamp, respond);
  log.reader.offsetForTimestamp(timestamp, (error, found) =>
    respond(
      error ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE,
      found && { ...found, leaderEpoch: epochAt(partition, found.offset) },
    ),
  );
}
