import {
  type Compaction,
  type ErrorCode,
  Errors,
  type Hold,
  type LeaderEpoch,
  type Offset,
  type Part,
  pushAll,
  type TopicId,
  ZERO_UUID,
} from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { FetchTarget, PartitionFetchResult, ReplicaLog } from '@moldau/replication';
import { type ApiHandler, apiHandler, type RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { missingPartitionError, type RequestedTopic, resolveTopicId } from '../requested-topic.ts';
import { authorizeRead, deniedRead, mayRead } from './fetch-authorization.ts';
import type { FetchContext } from './fetch-sessions.ts';
import { LeaderHints } from './leader-hints.ts';
import { type FetchedPartition, type RequestedPartition, topicResponses } from './requested-partitions.ts';

const READ_COMMITTED = 1;

/** The first version that supports zstd (KIP-110). */
const ZSTD_SINCE = 10;
/** The first version that may fetch from followers (KIP-392). */
const FOLLOWERS_SINCE = 11;
/** The first version that names topics by id (KIP-516). */
const TOPIC_IDS_SINCE = 13;
/** The first version whose errors include the current leader and its address (KIP-951). */
const LEADER_HINT_SINCE = 16;

/** Matches the only supported replica selector, with or without its Java package name. */
const BY_RACK = /RackAwareReplicaSelector$/;

/** The request properties that affect the format of the response. */
interface ResponseFormat {
  readonly isolationLevel: number;
  readonly usesTopicIds: boolean;
  readonly wantsCompaction: boolean;
}

/** The read parameters that all partitions of a request share. */
type ReadOptions = Pick<
  FetchTarget,
  'fromFollowers' | 'lacksZstd' | 'readCommitted' | 'takesRegions' | 'takesEmptyBatches' | 'rack'
>;

/** Reads committed records. Waits up to `maxWaitMs` for `minBytes` to be available (F3, F4). */
export function fetch(broker: ApiBroker): ApiHandler<'fetch'> {
  return apiHandler('fetch', (request, context, reply) => {
    const { maxWaitMs, isolationLevel, wantsCompaction } = request;
    const usesTopicIds = context.apiVersion >= TOPIC_IDS_SINCE;
    const fetchContext = broker.fetchSessions.begin(
      request,
      usesTopicIds,
      broker.scheduler.now(),
      context.requester.identity.principal,
    );
    if (typeof fetchContext === 'number') return reply({ throttleTimeMs: 0, errorCode: fetchContext, responses: [] });
    const { bytesMax = request.maxBytes } = context;
    if (context.bytesMax === 0) return reply(throttledResponse(broker, request, fetchContext));
    const maxBytes = Math.min(request.maxBytes, broker.configuration['fetch.max.bytes'], bytesMax);
    const minBytes = Math.min(request.minBytes, maxBytes);
    const { auth } = context;
    const options = readOptions(broker, request, context);
    const denials = auth && fetchContext.partitions.map(({ topic }) => authorizeRead(request, topic, auth));
    const partitions = fetchContext.partitions.map((requested, i) => {
      const topicId = denials?.[i] === undefined ? resolveTopicId(broker.image, requested.topic) : ZERO_UUID;
      return targetOf(requested, topicId, options);
    });
    const format = { isolationLevel, usesTopicIds, wantsCompaction };
    const respond = context.guard((reads: readonly PartitionFetchResult[]) => {
      const leaders = new LeaderHints(broker, context, LEADER_HINT_SINCE);
      const holds: Hold[] = [];
      const records: Part[] = [];
      const all = fetchContext.partitions.map(({ topic, idleResult }, i): FetchedPartition | undefined => {
        const { topicId, partition, fetchOffset, idle } = partitions[i]!;
        const result = reads[i]!;
        const { read } = result;
        if (read.kind === 'served' && read.holds !== undefined) pushAll(holds, read.holds);
        // The permission may have been revoked while the fetch waited (W16).
        const denial = denials?.[i] ?? (auth && !mayRead(request, topic, auth) && authorizeRead(request, topic, auth));
        if (denial) return { topic, response: deniedRead(partition, denial.errorCode), idleResult: undefined };
        if (read.kind === 'served' && read.bytes > 0) pushAll(records, read.batches);
        if (read.kind === 'served') broker.traffic.fetched(topicId, read.bytes, read.next - fetchOffset);
        else if (read.kind === 'error') broker.traffic.fetchFailed(topicId, read.error);
        if (result === idleResult) return undefined;
        const response = partitionResponse(broker, topic, partition, result, format);
        if (response.errorCode === Errors.NONE)
          return { topic, response, idleResult: result === idle ? idle : undefined };
        const hint = leaders.hintFor(response.errorCode, topic, partition);
        return { topic, response: { ...response, ...hint }, idleResult: undefined };
      });
      const { errorCode, sessionId, fetched } = fetchContext.complete(all, broker.scheduler.now());
      const response = { throttleTimeMs: 0, errorCode, sessionId, responses: topicResponses(fetched) };
      const { nodeEndpoints } = leaders;
      if (holds.length > 0) context.releaseWhenSent?.(holds);
      context.chargeResponse?.(records);
      reply(nodeEndpoints === undefined ? response : { ...response, nodeEndpoints });
    });
    const memory = context.responseMemory;
    const waiting = broker.replicas.fetch({ maxWaitMs, minBytes, maxBytes, partitions, memory }, respond);
    context.whenAbandoned(() => waiting.cancel());
  });
}

function readOptions({ configuration }: ApiBroker, request: RequestOf<'fetch'>, context: RequestContext): ReadOptions {
  return {
    fromFollowers: context.apiVersion >= FOLLOWERS_SINCE,
    lacksZstd: context.apiVersion < ZSTD_SINCE,
    readCommitted: request.isolationLevel === READ_COMMITTED,
    takesRegions: context.takesRegions,
    takesEmptyBatches: request.wantsCompaction,
    rack: request.rackId && BY_RACK.test(configuration['replica.selector.class'] ?? '') ? request.rackId : undefined,
  };
}

/** Returns what to read for a partition. In a session, that is the same object until something in it would differ. */
function targetOf(requested: RequestedPartition, topicId: TopicId, options: ReadOptions): FetchTarget {
  const { target, params } = requested;
  const { fromFollowers, lacksZstd, readCommitted, takesRegions, takesEmptyBatches, rack } = options;
  const isCurrent =
    target?.topicId === topicId &&
    target.fromFollowers === fromFollowers &&
    target.lacksZstd === lacksZstd &&
    target.readCommitted === readCommitted &&
    target.takesRegions === takesRegions &&
    target.takesEmptyBatches === takesEmptyBatches &&
    target.rack === rack;
  if (isCurrent) return target;
  requested.target = {
    topicId,
    partition: params.partition,
    fetchOffset: params.fetchOffset as Offset,
    maxBytes: params.partitionMaxBytes,
    leaderEpoch: params.currentLeaderEpoch as LeaderEpoch,
    lastFetchedEpoch: params.lastFetchedEpoch as LeaderEpoch,
    fromFollowers,
    lacksZstd,
    readCommitted,
    takesRegions,
    takesEmptyBatches,
    rack,
    idle: undefined,
  };
  return requested.target;
}

/** An empty response for a client that is far over its quota. An existing session continues, but none is created. */
function throttledResponse(
  { scheduler }: ApiBroker,
  { sessionEpoch }: RequestOf<'fetch'>,
  fetchContext: FetchContext,
): ResponseInputOf<'fetch'> {
  const sessionId = sessionEpoch > 0 ? fetchContext.complete([], scheduler.now()).sessionId : 0;
  return { throttleTimeMs: 0, errorCode: Errors.NONE, sessionId, responses: [] };
}

function partitionResponse(
  broker: ApiBroker,
  topic: RequestedTopic,
  index: number,
  respond: PartitionFetchResult,
  format: ResponseFormat,
): FetchedPartition['response'] {
  const { read, highWatermark, lastStableOffset, logStartOffset, cleaned } = respond;
  if (read.kind === 'error') return partitionError(broker, topic, index, read.error, format);
  const response = {
    partitionIndex: index,
    errorCode: Errors.NONE as ErrorCode,
    highWatermark,
    lastStableOffset,
    logStartOffset,
    abortedTransactions: format.isolationLevel === READ_COMMITTED ? abortedIn(read) : null,
    records: read.kind === 'served' ? read.batches : [],
    ...(cleaned && format.wantsCompaction && { compaction: compactionOf(cleaned) }),
  };
  if (read.kind === 'preferred-replica') return { ...response, preferredReadReplica: read.replica };
  return read.kind === 'diverging' ? { ...response, divergingEpoch: read.end } : response;
}

/** A replica that has copied a compacted log may not have cleaned it yet. */
function compactionOf(cleaned: ReplicaLog['cleaned']): Compaction & { readonly goneTo: number } {
  const { goneTo, tombstonesGoneTo = goneTo, cleanedTo = goneTo, gapsBelow } = cleaned;
  return { removedTo: tombstonesGoneTo, compactedTo: Math.max(cleanedTo, goneTo), gapsBelow, goneTo };
}

function abortedIn(read: PartitionFetchResult['read']) {
  const aborted = (read.kind === 'served' && read.aborted) || [];
  return aborted.map(({ producerId, firstOffset }) => ({ producerId, firstOffset }));
}

function partitionError(
  broker: ApiBroker,
  topic: RequestedTopic,
  index: number,
  error: ErrorCode,
  { isolationLevel, usesTopicIds }: ResponseFormat,
): FetchedPartition['response'] {
  const isAbsent = error === Errors.UNKNOWN_TOPIC_OR_PARTITION;
  return {
    partitionIndex: index,
    errorCode: isAbsent ? missingPartitionError(broker.image, topic, index, usesTopicIds) : error,
    highWatermark: -1,
    lastStableOffset: -1,
    logStartOffset: -1,
    abortedTransactions: isAbsent || isolationLevel === READ_COMMITTED ? [] : null,
    records: [],
  };
}
