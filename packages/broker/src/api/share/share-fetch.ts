import { Errors, type Hold, type Instant, instantAfter, pushAll, type TopicId } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type AuthorizationContext, authorizeTopic } from '@moldau/metadata';
import { AclResource, Operation } from '@moldau/security';
import {
  type AcquiredRecords,
  type ShareError,
  type ShareFetchRequest,
  type ShareFetchResult,
  type ShareSession,
  shareError,
  type TopicIdPartition,
} from '@moldau/share';
import { type ApiHandler, apiHandler, type Reply, type RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { LeaderHints } from '../records/leader-hints.ts';
import { type AcknowledgedPartition, applyAcknowledgements, requestedPartitions } from './apply-acknowledgements.ts';
import {
  currentLeaderOf,
  failedShareResponse,
  groupedByTopic,
  isNotLeader,
  partitionErrorCode,
  shareResponseHead,
} from './share-responses.ts';
import { CLOSE_EPOCH, OPEN_EPOCH, type SessionTurn, type ShareSessionEpochs } from './share-session-epochs.ts';

type Request = RequestOf<'shareFetch'>;

interface PartitionOutcome extends TopicIdPartition {
  readonly acknowledgeError?: ShareError | undefined;
  readonly error?: ShareError;
  readonly acquired?: AcquiredRecords;
}

/** The values of `shareAcquireMode` (KIP-1206). */
const BATCH_OPTIMIZED = 0;
const RECORD_LIMIT = 1;
/** A session with more unknown partitions is closed, so that a client cannot fill the memory with invented ones. */
const UNKNOWN_PARTITIONS_MAX = 1000;
const TOO_MANY_UNKNOWN = shareError(
  Errors.SHARE_SESSION_NOT_FOUND,
  `the session is closed, because more than ${UNKNOWN_PARTITIONS_MAX} of its partitions do not exist`,
);

/**
 * Acknowledges records of a share group, and then acquires more. It acquires only when the acknowledgements are
 * committed, because the new locks would otherwise run while the response waits for the coordinator.
 */
export function shareFetch(broker: ApiBroker, sessions: ShareSessionEpochs): ApiHandler<'shareFetch'> {
  return apiHandler('shareFetch', (request, context, reply) => {
    const { shareSessionEpoch: epoch, maxWaitMs } = request;
    const deadline = instantAfter(broker.scheduler.now(), maxWaitMs);
    const requested = requestedPartitions(request);
    const acknowledged = requested.filter(({ batches }) => batches.length > 0);
    const turn =
      validate(request, acknowledged.length > 0) ??
      (epoch === OPEN_EPOCH ? sessions.open(request, context) : sessions.continue(request, context));
    if ('errorCode' in turn) return reject(broker, turn, deadline, context, reply);
    const { session } = turn;
    for (const partition of requested) session.add(partition);
    for (const { topicId, partitions } of request.forgottenTopicsData)
      for (const partition of partitions) session.remove({ topicId, partition });
    const isUnknown = ({ topicId, partition }: TopicIdPartition) => !broker.image.partition(topicId, partition);
    if (requested.some(isUnknown) && [...session.partitions()].filter(isUnknown).length > UNKNOWN_PARTITIONS_MAX) {
      turn.close();
      return reply(failedShareResponse(TOO_MANY_UNKNOWN));
    }
    // The first response of a session lists all of its partitions.
    const listed = epoch === OPEN_EPOCH ? requested : acknowledged;
    const respond = context.guard((results: readonly ShareFetchResult[]) =>
      reply(responseOf(broker, context, turn, listed, results)),
    );
    let fetch: { cancel(): void } | undefined;
    let isAbandoned = false;
    context.whenAbandoned(() => {
      isAbandoned = true;
      fetch?.cancel();
    });
    applyAcknowledgements(session, acknowledged, request, context, () => {
      const acquires = epoch !== CLOSE_EPOCH && request.maxRecords > 0 && context.bytesMax !== 0;
      if (!acquires || isAbandoned || !turn.isCurrent() || isEmpty(session)) return respond([]);
      fetch = session.fetch(fetchOf(broker, request, context, deadline), respond);
    });
    if (epoch === CLOSE_EPOCH) turn.close();
  });
}

function validate(request: Request, hasAcknowledgements: boolean): ShareError | undefined {
  const { shareSessionEpoch, shareAcquireMode, isRenewAck, maxWaitMs, minBytes, maxBytes, maxRecords } = request;
  const invalid = (message: string) => shareError(Errors.INVALID_REQUEST, message);
  if (shareSessionEpoch === OPEN_EPOCH && hasAcknowledgements)
    return invalid('the request that opens a share session cannot acknowledge records');
  if (shareAcquireMode !== BATCH_OPTIMIZED && shareAcquireMode !== RECORD_LIMIT)
    return invalid(`${shareAcquireMode} is not an acquire mode`);
  if (isRenewAck && [maxWaitMs, minBytes, maxBytes, maxRecords].some((limit) => limit !== 0))
    return invalid('with IsRenewAck, MaxWaitMs, MinBytes, MaxBytes and MaxRecords must be 0');
  return undefined;
}

/** Clients retry at once when the broker has too many sessions, so that error is delayed. */
function reject(
  { scheduler }: ApiBroker,
  error: ShareError,
  deadline: Instant,
  context: RequestContext,
  reply: Reply<'shareFetch'>,
): void {
  if (error.errorCode !== Errors.SHARE_SESSION_LIMIT_REACHED) return reply(failedShareResponse(error));
  const delay = scheduler.at(deadline, { expired: () => reply(failedShareResponse(error)) });
  context.whenAbandoned(() => scheduler.cancel(delay));
}

function isEmpty(session: ShareSession): boolean {
  return session.partitions()[Symbol.iterator]().next().done === true;
}

function fetchOf(broker: ApiBroker, request: Request, context: RequestContext, deadline: Instant): ShareFetchRequest {
  const { auth, bytesMax = request.maxBytes } = context;
  return {
    maxWaitMs: deadline - broker.scheduler.now(),
    minBytes: request.minBytes,
    maxBytes: Math.min(request.maxBytes, broker.configuration['fetch.max.bytes'], bytesMax),
    memory: context.responseMemory,
    maxRecords: request.maxRecords,
    isRecordLimit: request.shareAcquireMode === RECORD_LIMIT,
    takesIsolated: true,
    ...(auth && { authorize: readAuthorizer(request.groupId!, auth) }),
  };
}

/** Audits each topic once. After that it only looks for a permission that was revoked while the fetch waited (W16). */
function readAuthorizer(groupId: string, auth: AuthorizationContext): (topicId: TopicId) => ShareError | undefined {
  const { READ } = Operation;
  const { authorizer, image } = auth;
  const allowed = new Set<TopicId>();
  return (topicId) => {
    if (!authorizer.permissions.may(READ, AclResource.GROUP, groupId))
      return authorizer.authorize(READ, AclResource.GROUP, groupId);
    const name = image.topics.get(topicId)?.name;
    if (allowed.has(topicId) && name !== undefined && authorizer.permissions.may(READ, AclResource.TOPIC, name))
      return undefined;
    const denial = authorizeTopic(auth, READ, '', topicId);
    if (denial === undefined) allowed.add(topicId);
    return denial;
  };
}

function responseOf(
  broker: ApiBroker,
  context: RequestContext,
  turn: SessionTurn,
  listed: readonly AcknowledgedPartition[],
  results: readonly ShareFetchResult[],
): ResponseInputOf<'shareFetch'> {
  const errors = results.flatMap((result) => ('error' in result ? result.error : []));
  const ofRequest = errors.find(
    ({ errorCode }) => errorCode === Errors.GROUP_AUTHORIZATION_FAILED || errorCode === Errors.UNSUPPORTED_VERSION,
  );
  if (ofRequest !== undefined) return failedShareResponse(ofRequest);
  const outcomes = new Map<string, PartitionOutcome>();
  for (const { topicId, partition, error } of listed)
    outcomes.set(`${topicId}${partition}`, { topicId, partition, acknowledgeError: error });
  const holds: Hold[] = [];
  const batches: Buffer[] = [];
  for (const result of results) {
    const key = `${result.topicId}${result.partition}`;
    outcomes.set(key, { ...outcomes.get(key), ...result });
    if ('error' in result) continue;
    const { bytes, ranges } = result.acquired;
    const records = ranges.reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0);
    broker.traffic.fetched(result.topicId, bytes, records);
    pushAll(holds, result.acquired.holds);
    pushAll(batches, result.acquired.batches);
  }
  if (holds.length > 0) context.releaseWhenSent?.(holds);
  context.chargeResponse?.(batches);
  const leaders = new LeaderHints(broker, context, 0);
  const responses = groupedByTopic(outcomes.values(), (outcome) => partitionResponse(outcome, leaders));
  return { ...shareResponseHead(broker, turn.session, leaders), responses };
}

function partitionResponse(outcome: PartitionOutcome, leaders: LeaderHints) {
  const { partition, error, acknowledgeError, acquired } = outcome;
  return {
    partitionIndex: partition,
    errorCode: partitionErrorCode(error),
    errorMessage: error?.errorMessage ?? null,
    acknowledgeErrorCode: partitionErrorCode(acknowledgeError),
    acknowledgeErrorMessage: acknowledgeError?.errorMessage ?? null,
    currentLeader: currentLeaderOf(leaders, outcome, isNotLeader(error) || isNotLeader(acknowledgeError)),
    records: acquired?.batches ?? [],
    acquiredRecords: acquired?.ranges ?? [],
  };
}
