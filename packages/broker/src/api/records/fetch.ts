import { type ErrorCode, Errors, type LeaderEpoch, type Offset, ZERO_UUID } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { PartitionFetchResult } from '@moldau/replication';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { byTopic, type PartitionAnswer } from '../asked-partitions.ts';
import { type AskedTopic, absentPartition, askedTopicId } from '../asked-topic.ts';
import { demandRead, mayRead, refusedRead } from './fetch-rights.ts';
import type { FetchRound } from './fetch-sessions.ts';
import { LeaderHints } from './leader-hints.ts';

const READ_COMMITTED = 1;

/** The first version whose clients know zstd (KIP-110). */
const ZSTD_SINCE = 10;
/** The first version whose clients may be sent to followers (KIP-392). */
const FOLLOWERS_SINCE = 11;
/** The first version that names topics by id (KIP-516). */
const TOPIC_IDS_SINCE = 13;
/** The first version that tells the new leader and its address (KIP-951). */
const LEADER_SINCE = 16;

/** The only selector there is, by whatever name a file written for Kafka calls it. */
const BY_RACK = /RackAwareReplicaSelector$/;

/** What the form of an answer depends on. */
interface Manner {
  readonly isolationLevel: number;
  readonly usesTopicIds: boolean;
}

/** Records from committed offsets; waits for `minBytes` of them, at most `maxWaitMs` (F3, F4). */
export function fetch(broker: ApiBroker): ApiHandler<'fetch'> {
  return apiHandler('fetch', (request, context, reply) => {
    const { maxWaitMs, isolationLevel } = request;
    const usesTopicIds = context.apiVersion >= TOPIC_IDS_SINCE;
    const round = broker.fetchSessions.begin(
      request,
      usesTopicIds,
      broker.scheduler.now(),
      context.by.identity.principal,
    );
    if (typeof round === 'number') return reply({ throttleTimeMs: 0, errorCode: round, responses: [] });
    const { bytesMax = request.maxBytes } = context;
    if (context.bytesMax === 0) return reply(withheld(broker, request, round));
    const maxBytes = Math.min(request.maxBytes, broker.configuration['fetch.max.bytes'], bytesMax);
    const minBytes = Math.min(request.minBytes, maxBytes);
    const selector = broker.configuration['replica.selector.class'] ?? '';
    const rack = BY_RACK.test(selector) ? request.rackId || undefined : undefined;
    const { hearing } = context;
    const denials = hearing && round.partitions.map(({ topic }) => demandRead(request, topic, hearing));
    const partitions = round.partitions.map(({ topic, asked }, i) => ({
      topicId: denials?.[i] === undefined ? askedTopicId(broker.image, topic) : ZERO_UUID,
      partition: asked.partition,
      fetchOffset: asked.fetchOffset as Offset,
      maxBytes: asked.partitionMaxBytes,
      leaderEpoch: asked.currentLeaderEpoch as LeaderEpoch,
      lastFetchedEpoch: asked.lastFetchedEpoch as LeaderEpoch,
      fromFollowers: context.apiVersion >= FOLLOWERS_SINCE,
      lacksZstd: context.apiVersion < ZSTD_SINCE,
      readCommitted: isolationLevel === READ_COMMITTED,
      takesRegions: context.takesRegions,
      rack,
    }));
    const answer = context.later((reads: readonly PartitionFetchResult[]) => {
      const leaders = new LeaderHints(broker, context, LEADER_SINCE);
      const all = round.partitions.map(({ topic, asked: { partition, fetchOffset } }, i) => {
        // The right may have gone while the fetch waited (W16).
        const denial =
          denials?.[i] ?? (hearing && !mayRead(request, topic, hearing) && demandRead(request, topic, hearing));
        if (denial) return { topic, response: refusedRead(partition, denial.errorCode) };
        const { read } = reads[i]!;
        const { topicId } = partitions[i]!;
        if (read.kind === 'served') broker.traffic.fetched(topicId, read.bytes, read.next - fetchOffset);
        else if (read.kind === 'error') broker.traffic.notFetched(topicId, read.error);
        const response = partitionResponse(broker, topic, partition, reads[i]!, { isolationLevel, usesTopicIds });
        if (response.errorCode === Errors.NONE) return { topic, response };
        return { topic, response: { ...response, ...leaders.after(response.errorCode, topic, partition) } };
      });
      const { errorCode, sessionId, answers } = round.conclude(all, broker.scheduler.now());
      reply({ throttleTimeMs: 0, errorCode, sessionId, responses: byTopic(answers), ...leaders.nodes });
    });
    const waiting = broker.replicas.fetch({ maxWaitMs, minBytes, maxBytes, partitions }, answer);
    context.whenAbandoned(() => waiting.cancel());
  });
}

/** For a client that is far beyond its quota. A session goes on, and none is begun. */
function withheld(
  { scheduler }: ApiBroker,
  { sessionEpoch }: RequestOf<'fetch'>,
  round: FetchRound,
): ResponseInputOf<'fetch'> {
  const sessionId = sessionEpoch > 0 ? round.conclude([], scheduler.now()).sessionId : 0;
  return { throttleTimeMs: 0, errorCode: Errors.NONE, sessionId, responses: [] };
}

function partitionResponse(
  broker: ApiBroker,
  topic: AskedTopic,
  index: number,
  answer: PartitionFetchResult,
  manner: Manner,
): PartitionAnswer['response'] {
  const { read, highWatermark, lastStableOffset, logStartOffset } = answer;
  if (read.kind === 'error') return refused(broker, topic, index, read.error, manner);
  const response = {
    partitionIndex: index,
    errorCode: Errors.NONE as ErrorCode,
    highWatermark,
    lastStableOffset,
    logStartOffset,
    abortedTransactions: manner.isolationLevel === READ_COMMITTED ? abortedIn(read) : null,
    records: read.kind === 'served' ? read.batches : [],
    ...(read.kind === 'preferred-replica' && { preferredReadReplica: read.replica }),
  };
  return read.kind === 'diverging' ? { ...response, divergingEpoch: read.end } : response;
}

function abortedIn(read: PartitionFetchResult['read']) {
  const aborted = (read.kind === 'served' && read.aborted) || [];
  return aborted.map(({ producerId, firstOffset }) => ({ producerId, firstOffset }));
}

function refused(
  broker: ApiBroker,
  topic: AskedTopic,
  index: number,
  error: ErrorCode,
  { isolationLevel, usesTopicIds }: Manner,
): PartitionAnswer['response'] {
  const isAbsent = error === Errors.UNKNOWN_TOPIC_OR_PARTITION;
  return {
    partitionIndex: index,
    errorCode: isAbsent ? absentPartition(broker.image, topic, index, usesTopicIds) : error,
    highWatermark: -1,
    lastStableOffset: -1,
    logStartOffset: -1,
    abortedTransactions: isAbsent || isolationLevel === READ_COMMITTED ? [] : null,
    records: [],
  };
}
