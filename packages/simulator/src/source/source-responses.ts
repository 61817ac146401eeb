// The responses of a scripted source broker. Each follows what Apache Kafka does for the same request.
import { type ErrorCode, Errors } from '@moldau/core';
import { type ApiName, apis, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { HEADER_BYTES, maxTimestamp } from '@moldau/records';
import { ViolationError } from '../checks/violation.ts';
import type { SourceCluster, SourceVersion } from './source-cluster.ts';
import type { SourceLog } from './source-log.ts';

export interface Responder {
  readonly source: SourceCluster;
  readonly broker: number;
  readonly version: number;
}

type Handlers = { readonly [Name in ApiName]?: (request: RequestOf<Name>, at: Responder) => ResponseInputOf<Name> };

const CLUSTER_ID = 'scripted-source-000000';
export const THROTTLE_MS = 100;
const READ_COMMITTED = 1;
/** The broker that coordinates all groups. */
const COORDINATOR = 1;
const ANY_SOURCE = { apiVersions: 3, describeConfigs: 2, findCoordinator: 2, offsetFetch: 5, listGroups: 4 };
/** The newest version of each API that the source offers. */
const offered: Readonly<Record<SourceVersion, { readonly [Name in ApiName]?: number }>> = {
  ids: { ...ANY_SOURCE, metadata: 12, fetch: 15, listOffsets: 7, offsetForLeaderEpoch: 4 },
  epochs: { ...ANY_SOURCE, metadata: 9, fetch: 11, listOffsets: 5, offsetForLeaderEpoch: 3 },
  neither: { ...ANY_SOURCE, metadata: 6, fetch: 8, listOffsets: 3 },
};

/** Every API but Fetch, which may wait. None of them writes. */
export const sourceHandlers: Handlers = {
  apiVersions: (_, { source }) => ({
    errorCode: Errors.NONE,
    apiKeys: Object.entries(offered[source.version]).map(([name, maxVersion]) => ({
      apiKey: apis[name as ApiName].key,
      minVersion: 0,
      maxVersion,
    })),
  }),
  metadata: describeTopics,
  listOffsets: ({ topics, isolationLevel }, at) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, currentLeaderEpoch, timestamp }) => {
        const log = ledLog(at, at.source.log(name, partitionIndex), currentLeaderEpoch);
        const result = typeof log === 'number' ? { errorCode: log } : offsetAt(log, timestamp, isolationLevel);
        return { partitionIndex, ...result };
      }),
    })),
  }),
  offsetForLeaderEpoch: ({ topics }, at) => ({
    throttleTimeMs: 0,
    topics: topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition, currentLeaderEpoch, leaderEpoch }) => {
        const log = ledLog(at, at.source.log(topic, partition), currentLeaderEpoch);
        if (typeof log === 'number') return { partition, errorCode: log };
        return { partition, errorCode: Errors.NONE, ...log.endOfEpoch(leaderEpoch) };
      }),
    })),
  }),
  describeConfigs: ({ resources }, { source }) => ({
    throttleTimeMs: 0,
    results: resources.map(({ resourceType, resourceName }) => {
      const topic = source.topics.get(resourceName);
      const configs = Object.entries(topic?.configs ?? {}).map(([name, value]) => ({
        name,
        value,
        readOnly: false,
        isSensitive: false,
        synonyms: [],
      }));
      const errorCode = topic === undefined ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
      return { errorCode, errorMessage: null, resourceType, resourceName, configs };
    }),
  }),
  findCoordinator: (_, { source }) => ({
    errorCode: Errors.NONE,
    errorMessage: null,
    ...endpointOf(source, COORDINATOR),
  }),
  listGroups: (_, { source, broker }) => ({
    errorCode: Errors.NONE,
    groups: [...(broker === COORDINATOR ? source.groups.keys() : [])].map((groupId) => ({
      groupId,
      protocolType: 'consumer',
      groupState: 'Empty',
    })),
  }),
  offsetFetch: ({ groupId }, { source }) => ({
    topics: Array.from(source.groups.get(groupId) ?? [], ([name, offsets]) => ({
      name,
      partitions: offsets.map((committedOffset, partitionIndex) => ({
        partitionIndex,
        committedOffset,
        metadata: '',
        errorCode: Errors.NONE,
        committedLeaderEpoch: source.log(name, partitionIndex)?.leaderEpoch ?? -1,
      })),
    })),
  }),
};

function describeTopics(request: RequestOf<'metadata'>, { source }: Responder): ResponseInputOf<'metadata'> {
  if (request.allowAutoTopicCreation)
    throw new ViolationError({ check: 'a mirror never writes to its source', what: 'Metadata may create topics' });
  const names = request.topics?.map(({ name }) => name!) ?? [...source.topics.keys()];
  return {
    clusterId: CLUSTER_ID,
    brokers: source.addresses.map((_, id) => endpointOf(source, id)),
    topics: names.map((name) => {
      const topic = source.topics.get(name);
      if (topic === undefined) return { name, errorCode: Errors.UNKNOWN_TOPIC_OR_PARTITION, partitions: [] };
      const partitions = topic.partitions.map(({ leader, leaderEpoch }, partitionIndex) => ({
        errorCode: Errors.NONE,
        partitionIndex,
        leaderId: leader,
        leaderEpoch,
        replicaNodes: [0, 1],
        isrNodes: [0, 1],
      }));
      return { name, topicId: topic.id, errorCode: Errors.NONE, partitions };
    }),
  };
}

function endpointOf({ addresses }: SourceCluster, nodeId: number) {
  const [host, port] = addresses[nodeId]!.split(':');
  return { nodeId, host: host!, port: Number(port) };
}

function offsetAt(
  log: SourceLog,
  timestamp: number,
  isolationLevel: number,
): { errorCode: ErrorCode; offset?: number } {
  if (timestamp === -2) return { errorCode: Errors.NONE, offset: log.startOffset };
  if (log.laggingWatermark !== undefined) return { errorCode: Errors.OFFSET_NOT_AVAILABLE };
  const end = isolationLevel === READ_COMMITTED ? log.lastStableOffset : log.highWatermark;
  if (timestamp === -1) return { errorCode: Errors.NONE, offset: end };
  const found = log.batches.find(
    ({ stored, nextOffset }) =>
      stored !== undefined && nextOffset <= end && nextOffset > log.startOffset && maxTimestamp(stored) >= timestamp,
  );
  return { errorCode: Errors.NONE, offset: found === undefined ? -1 : Math.max(found.baseOffset, log.startOffset) };
}

function ledLog({ broker }: Responder, log: SourceLog | undefined, currentLeaderEpoch: number): SourceLog | ErrorCode {
  if (log === undefined) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
  if (currentLeaderEpoch >= 0 && currentLeaderEpoch !== log.leaderEpoch)
    return currentLeaderEpoch < log.leaderEpoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
  return log.leader === broker ? log : Errors.NOT_LEADER_OR_FOLLOWER;
}

/**
 * Reads for a Fetch request. `isReady` means that it has records or an error. A fetch that `hasWaited` is not fenced
 * again, so it can return the batches of a later epoch.
 */
export function readSource(
  request: RequestOf<'fetch'>,
  at: Responder,
  { bytesMax, hasWaited }: { readonly bytesMax: number; readonly hasWaited: boolean },
): { readonly isReady: boolean; readonly response: ResponseInputOf<'fetch'> } {
  const { source, version } = at;
  let [bytes, hasError] = [0, false];
  const responses = request.topics.map(({ topic: name, topicId, partitions }) => {
    const topic = version < 13 ? source.topics.get(name) : [...source.topics.values()].find(({ id }) => id === topicId);
    const read = ({ partition, currentLeaderEpoch, fetchOffset, partitionMaxBytes }: (typeof partitions)[number]) => {
      let log = source.fetchError ?? ledLog(at, topic?.partitions[partition], hasWaited ? -1 : currentLeaderEpoch);
      if (topic === undefined && version >= 13) log = Errors.UNKNOWN_TOPIC_ID;
      if (typeof log !== 'number' && (fetchOffset < log.startOffset || fetchOffset > log.endOffset))
        log = Errors.OFFSET_OUT_OF_RANGE;
      const empty = { partitionIndex: partition, abortedTransactions: null, records: Buffer.alloc(0) };
      hasError ||= typeof log === 'number';
      if (typeof log === 'number') return { ...empty, errorCode: log, highWatermark: -1 };
      const limit = Math.min(partitionMaxBytes, Math.min(request.maxBytes, bytesMax) - bytes);
      const { lastStableOffset, visibleEnd: highWatermark, startOffset: logStartOffset } = log;
      const readsCommitted = request.isolationLevel === READ_COMMITTED;
      const end = readsCommitted ? lastStableOffset : highWatermark;
      const records = log.read(fetchOffset, Math.max(limit, 0), bytes === 0, end);
      if (bytes === 0 && records.length > 0 && source.flipsBit) flipBit(source, log, records);
      bytes += records.length;
      const offsets = { highWatermark, lastStableOffset, logStartOffset };
      const abortedTransactions = readsCommitted ? log.abortedFrom(fetchOffset) : null;
      return { ...empty, errorCode: Errors.NONE, ...offsets, abortedTransactions, records };
    };
    return { topic: name, topicId, partitions: partitions.map(read) };
  });
  const response = source.isThrottling
    ? { throttleTimeMs: THROTTLE_MS, responses: [] }
    : { throttleTimeMs: 0, responses };
  return { isReady: hasError || bytes > 0, response };
}

function flipBit(source: SourceCluster, log: SourceLog, records: Buffer): void {
  records[HEADER_BYTES - 10]! ^= 1;
  log.flippedBits++;
  source.flipsBit = false;
}
