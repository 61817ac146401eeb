import { type ErrorCode, Errors, type LeaderEpoch, NO_EPOCH, type Offset, type Timestamp } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { Partition } from '@moldau/replication';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { ledPartition } from '../led-partition.ts';

type Asked = RequestOf<'listOffsets'>['topics'][number]['partitions'][number];
type Answer = ResponseInputOf<'listOffsets'>['topics'][number]['partitions'][number];

/** Negative timestamps that mean a place rather than a time. What lies in remote storage is nowhere here. */
const LATEST = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
const EARLIEST_LOCAL = -4;
const LATEST_TIERED = -5;
const EARLIEST_PENDING_UPLOAD = -6;

/** The first version in which a negative timestamp has its meaning. */
const meaningSince: ReadonlyMap<number, number> = new Map([
  [MAX_TIMESTAMP, 7],
  [EARLIEST_LOCAL, 8],
  [LATEST_TIERED, 9],
  [EARLIEST_PENDING_UPLOAD, 11],
]);

/** The replica id of tools that compare replicas: any of them answers, up to the end of its log. */
const INSPECTOR = -2;

const READ_COMMITTED = 1;

/** Older versions cannot carry it. */
const FIRST_WITH_LEADER_EPOCH = 4;

/** The first offset at or after a timestamp, among committed records. */
export function listOffsets(broker: ApiBroker): ApiHandler<'listOffsets'> {
  return apiHandler('listOffsets', (request, { apiVersion }, reply) => {
    const named = request.topics.filter(({ partitions }) => partitions.length > 0);
    const topics = named.map(({ name, partitions }) => ({
      name,
      partitions: [] as Answer[],
      asked: [...new Map(partitions.map((asked) => [asked.partitionIndex, asked])).values()],
    }));
    let pending = 1;
    const done = () => {
      if (--pending > 0) return;
      reply({ throttleTimeMs: 0, topics: topics.map(({ name, partitions }) => ({ name, partitions })) });
    };
    const repeated = repeatedPartitions(request);
    const reader = {
      inspects: request.replicaId === INSPECTOR,
      readCommitted: request.isolationLevel === READ_COMMITTED,
    };
    for (const { name, partitions, asked } of topics) {
      for (const [index, partition] of asked.entries()) {
        pending++;
        const isRepeated = repeated.get(name)?.has(partition.partitionIndex) === true;
        const isSayable =
          partition.timestamp >= EARLIEST || apiVersion >= (meaningSince.get(partition.timestamp) ?? Infinity);
        const refuse = isRepeated ? Errors.INVALID_REQUEST : isSayable ? undefined : Errors.UNSUPPORTED_VERSION;
        lookUp(broker, name, refuse ?? partition, reader, (answer) => {
          const { leaderEpoch = NO_EPOCH, errorCode = Errors.NONE, ...rest } = answer;
          partitions[index] = {
            partitionIndex: partition.partitionIndex,
            errorCode,
            ...rest,
            ...(apiVersion >= FIRST_WITH_LEADER_EPOCH && { leaderEpoch }),
          };
          done();
        });
      }
    }
    done();
  });
}

/** Kafka refuses them, and each search for a time costs a read. */
function repeatedPartitions({ topics }: RequestOf<'listOffsets'>): ReadonlyMap<string, ReadonlySet<number>> {
  const seen = new Map<string, Set<number>>();
  const repeated = new Map<string, Set<number>>();
  for (const { name, partitions } of topics) {
    const before = seen.get(name) ?? new Set();
    const again = repeated.get(name) ?? new Set();
    for (const { partitionIndex } of partitions) (before.has(partitionIndex) ? again : before).add(partitionIndex);
    seen.set(name, before);
    repeated.set(name, again);
  }
  return repeated;
}

interface Reader {
  readonly inspects: boolean;
  readonly readCommitted: boolean;
}

type Done = (answer: Partial<Answer>) => void;

function lookUp(broker: ApiBroker, topicName: string, asked: Asked | ErrorCode, reader: Reader, done: Done): void {
  if (typeof asked === 'number') return done({ errorCode: asked });
  const currentLeaderEpoch = asked.currentLeaderEpoch as LeaderEpoch;
  const partition = ledPartition(broker, topicName, asked.partitionIndex, currentLeaderEpoch, reader.inspects);
  if (typeof partition === 'number') return done({ errorCode: partition });
  const { timestamp } = asked;
  const findConfirmed = () =>
    broker.replicas.confirmEnd(partition, (leads) => {
      if (leads) find(partition, timestamp, reader, done);
      else done({ errorCode: Errors.NOT_LEADER_OR_FOLLOWER });
    });
  if (reader.inspects) find(partition, timestamp, reader, done);
  else if (timestamp === LATEST || timestamp === MAX_TIMESTAMP) findConfirmed();
  else {
    // A committed record is the right result on any replica. That there is none depends on where the log ends.
    find(partition, timestamp, reader, (answer) => {
      if (timestamp >= 0 && answer.offset === undefined && answer.errorCode === Errors.NONE) findConfirmed();
      else done(answer);
    });
  }
}

function find(partition: Partition, wanted: number, { inspects, readCommitted }: Reader, done: Done): void {
  const { log, leaderEpoch } = partition;
  /** The log of a partition that never had a record knows none. */
  const epochAt = (offset: Offset) => (log.endOffset === 0 ? leaderEpoch : log.epochAt(offset));
  switch (wanted) {
    case EARLIEST:
    case EARLIEST_LOCAL:
      return done({ offset: log.startOffset, leaderEpoch: epochAt(log.startOffset) });
    case LATEST_TIERED:
    case EARLIEST_PENDING_UPLOAD:
      return done({ offset: -1, leaderEpoch: NO_EPOCH });
    case LATEST: {
      const latest = inspects ? { error: Errors.NONE, offset: log.endOffset } : partition.latestOffset(readCommitted);
      return done(latest.error === Errors.NONE ? { offset: latest.offset, leaderEpoch } : { errorCode: latest.error });
    }
  }
  const timestamp = wanted === MAX_TIMESTAMP ? 'largest' : (wanted as Timestamp);
  log.offsetForTimestamp(timestamp, (error, found) => {
    if (error) return done({ errorCode: Errors.KAFKA_STORAGE_ERROR });
    // A new leader may have acknowledged records that it does not know to be committed yet.
    const end = readCommitted ? log.lastStableOffset : partition.highWatermark;
    const isOpen = !inspects && found !== undefined && found.offset >= end;
    const errorCode = isOpen ? partition.latestOffset().error : Errors.NONE;
    if (found === undefined || isOpen) return done({ errorCode, leaderEpoch: NO_EPOCH });
    done({ offset: found.offset, timestamp: found.timestamp, leaderEpoch: epochAt(found.offset) });
  });
}
