import { Errors, NO_EPOCH, NO_OFFSET, type TopicId } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type AccessDecision,
  type AccessRule,
  type AuthorizationContext,
  authorizeTopic,
  type ItemOf,
  mayDescribe,
  respondWith,
  split,
} from '@moldau/metadata';
import { AclResource, type Denial, Operation } from '@moldau/security';

type Request = RequestOf<'offsetFetch'>;
type FetchedGroup = ItemOf<ResponseInputOf<'offsetFetch'>['groups']>;

interface RequestedTopic {
  readonly name: string;
  readonly topicId?: TopicId;
  readonly partitionIndexes: readonly number[];
}

const { DESCRIBE } = Operation;

/** The first version with several groups in one request. */
const BATCHED_SINCE = 8;
/** The first version with a group-level error code. */
const GROUP_ERROR_SINCE = 2;

/** Requires Describe on each group and each topic. A request for all topics omits those the client may not describe. */
export const offsetFetchRule: AccessRule<'offsetFetch'> = (request, auth) =>
  auth.version < BATCHED_SINCE ? authorizeSingleGroup(request, auth) : authorizeGroups(request, auth);

function authorizeSingleGroup(request: Request, auth: AuthorizationContext): AccessDecision<'offsetFetch'> {
  const denial = auth.authorizer.authorize(DESCRIBE, AclResource.GROUP, request.groupId);
  if (denial !== undefined) {
    const topics = (request.topics ?? []).map((topic) => deniedTopic(topic, denial));
    return respondWith('offsetFetch', auth.version >= GROUP_ERROR_SINCE ? denial : { topics });
  }
  const { allowed, shown } = authorizeTopics(request.topics, auth);
  return {
    request: { ...request, topics: allowed },
    complete: (response) => (response.errorCode ? response : { ...response, topics: shown(response.topics ?? []) }),
  };
}

function authorizeGroups(request: Request, auth: AuthorizationContext): AccessDecision<'offsetFetch'> {
  const denied = split(request.groups, deniedGroup, auth);
  if (denied?.allowed.length === 0) return respondWith('offsetFetch', { groups: denied.merge([]) });
  const requested = (denied?.allowed ?? request.groups).map((group) => ({
    group,
    ...authorizeTopics(group.topics, auth),
  }));
  return {
    request: { ...request, groups: requested.map(({ group, allowed }) => ({ ...group, topics: allowed })) },
    complete(response) {
      const groups = (response.groups ?? []).map((group, i) =>
        (group.errorCode ?? Errors.NONE) === Errors.NONE
          ? { ...group, topics: requested[i]!.shown(group.topics) }
          : group,
      );
      return { ...response, groups: denied?.merge(groups) ?? groups };
    },
  };
}

function deniedGroup(
  { groupId }: Request['groups'][number],
  { authorizer }: AuthorizationContext,
): FetchedGroup | undefined {
  const denial = authorizer.authorize(DESCRIBE, AclResource.GROUP, groupId);
  return denial && { groupId, errorCode: denial.errorCode, topics: [] };
}

/**
 * Authorizes the topics requested for one group, where null means all topics. `allowed` goes to the handler. `shown`
 * adds the denied topics to the handler's result or, for all topics, removes those that the client may not describe.
 */
function authorizeTopics<Topic extends RequestedTopic>(topics: readonly Topic[] | null, auth: AuthorizationContext) {
  const deny = (topic: Topic) => {
    const denial = authorizeTopic(auth, DESCRIBE, topic.name, topic.topicId);
    return denial && deniedTopic(topic, denial);
  };
  const denied = topics === null ? undefined : split(topics, deny, auth);
  return {
    allowed: denied?.allowed ?? topics,
    shown: <Fetched extends { readonly name?: string }>(fetched: readonly Fetched[]) =>
      topics === null
        ? fetched.filter(({ name = '' }) => mayDescribe(auth, name))
        : [...fetched, ...(denied?.merge([]) ?? [])],
  };
}

function deniedTopic<Topic extends RequestedTopic>(topic: Topic, { errorCode }: Denial) {
  const empty = { committedOffset: NO_OFFSET, committedLeaderEpoch: NO_EPOCH, metadata: '', errorCode };
  return { ...topic, partitions: topic.partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...empty })) };
}
