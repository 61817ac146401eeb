import type { GroupCalls } from '@moldau/coordinator';
import { type ErrorCode, Errors, NO_EPOCH, NO_OFFSET, ZERO_UUID } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import type { RepeatLimit } from '../repeat-limit.ts';
import { submitToGroups } from './group-calls.ts';

type RequestedGroup = GroupCalls['offsetFetch']['request'];
type FetchedGroup = GroupCalls['offsetFetch']['response'];

/** The first version with several groups in one request (KIP-709). */
const BATCHED_SINCE = 8;
/** The first version with a group-level error code. */
const GROUP_ERROR_SINCE = 2;

/** Returns the committed offsets of groups. */
export function offsetFetch(broker: ApiBroker): ApiHandler<'offsetFetch'> {
  return apiHandler('offsetFetch', (request, context, reply) => {
    const { apiVersion } = context;
    const { requireStable } = request;
    const requested = apiVersion < BATCHED_SINCE ? [singleGroupRequest(request)] : request.groups;
    const requests = requested.map(({ groupId, memberId, memberEpoch, topics }) => ({
      groupId,
      memberId,
      memberEpoch,
      topics,
      requireStable,
    }));
    const respond = (results: readonly (FetchedGroup | ErrorCode)[]) => {
      const groups = results.map((result, i) =>
        typeof result === 'number' ? groupError(requests[i]!, result) : result,
      );
      reply(apiVersion < BATCHED_SINCE ? singleGroupResponse(groups[0]!, requests[0]!, apiVersion) : { groups });
    };
    submitToGroups(broker, 'offsetFetch', requests, context, respond, isRepeated);
  });
}

/** A request may name a group once for each of its topics, so with topics the limit applies to each partition. */
function isRepeated({ groupId, topics }: RequestedGroup, limit: RepeatLimit): boolean {
  if (topics === null) return limit.isExceededBy(groupId);
  const ofGroup = limit.within(groupId);
  return topics.some(({ name, topicId, partitionIndexes }) => {
    const ofTopic = ofGroup.within(topicId === ZERO_UUID ? name : topicId);
    return partitionIndexes.some((index) => ofTopic.isExceededBy(index));
  });
}

function singleGroupRequest({ groupId, topics }: RequestOf<'offsetFetch'>): Omit<RequestedGroup, 'requireStable'> {
  return {
    groupId,
    memberId: null,
    memberEpoch: -1,
    topics: topics === null ? null : topics.map((topic) => ({ ...topic, topicId: ZERO_UUID })),
  };
}

function groupError({ groupId }: RequestedGroup, errorCode: ErrorCode): FetchedGroup {
  return { groupId, topics: [], errorCode };
}

function singleGroupResponse(
  { topics, errorCode = Errors.NONE }: FetchedGroup,
  requested: RequestedGroup,
  apiVersion: number,
): ResponseInputOf<'offsetFetch'> {
  const named = topics.map(({ name = '', partitions }) => ({ name, partitions }));
  if (errorCode === Errors.NONE || apiVersion >= GROUP_ERROR_SINCE) return { topics: named, errorCode };
  const withErrors = (requested.topics ?? []).map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.map((partitionIndex) => ({
      partitionIndex,
      committedOffset: NO_OFFSET,
      committedLeaderEpoch: NO_EPOCH,
      metadata: '',
      errorCode,
    })),
  }));
  return { topics: withErrors };
}
