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

interface AskedTopic {
  readonly name: string;
  readonly topicId?: TopicId;
  readonly partitionIndexes: readonly number[];
}

const { DESCRIBE } = Operation;

/** The first versions that ask for several groups, and that have an error for the whole group. */
const SEVERAL_SINCE = 8;
const ERROR_SINCE = 2;

/** Describe on each group, and in it on each topic. Where all topics are asked for, the others are left out. */
export const offsetFetchRule: AccessRule<'offsetFetch'> = (request, hearing) =>
  hearing.version < SEVERAL_SINCE ? ofOneGroup(request, hearing) : ofSeveralGroups(request, hearing);

function ofOneGroup(request: Request, hearing: AuthorizationContext): AccessDecision<'offsetFetch'> {
  const denial = hearing.judge.demand(DESCRIBE, AclResource.GROUP, request.groupId);
  if (denial !== undefined) {
    const topics = (request.topics ?? []).map((topic) => refusedTopic(topic, denial));
    return respondWith('offsetFetch', hearing.version >= ERROR_SINCE ? denial : { topics });
  }
  const { allowed, shown } = topicsOf(request.topics, hearing);
  return {
    request: { ...request, topics: allowed },
    complete: (response) => (response.errorCode ? response : { ...response, topics: shown(response.topics ?? []) }),
  };
}

function ofSeveralGroups(request: Request, hearing: AuthorizationContext): AccessDecision<'offsetFetch'> {
  const refused = split(request.groups, refusedGroup, hearing);
  if (refused?.allowed.length === 0) return respondWith('offsetFetch', { groups: refused.merge([]) });
  const asked = (refused?.allowed ?? request.groups).map((group) => ({ group, ...topicsOf(group.topics, hearing) }));
  return {
    request: { ...request, groups: asked.map(({ group, allowed }) => ({ ...group, topics: allowed })) },
    complete(response) {
      const groups = (response.groups ?? []).map((group, i) =>
        (group.errorCode ?? Errors.NONE) === Errors.NONE ? { ...group, topics: asked[i]!.shown(group.topics) } : group,
      );
      return { ...response, groups: refused?.merge(groups) ?? groups };
    },
  };
}

function refusedGroup(
  { groupId }: Request['groups'][number],
  { judge }: AuthorizationContext,
): FetchedGroup | undefined {
  const denial = judge.demand(DESCRIBE, AclResource.GROUP, groupId);
  return denial && { groupId, errorCode: denial.errorCode, topics: [] };
}

/** What to ask about the topics of one group, and what to tell of the answer. Null stands for all. */
function topicsOf<Topic extends AskedTopic>(topics: readonly Topic[] | null, hearing: AuthorizationContext) {
  const refuse = (topic: Topic) => {
    const denial = authorizeTopic(hearing, DESCRIBE, topic.name, topic.topicId);
    return denial && refusedTopic(topic, denial);
  };
  const refused = topics === null ? undefined : split(topics, refuse, hearing);
  return {
    allowed: refused?.allowed ?? topics,
    shown: <Fetched extends { readonly name?: string }>(fetched: readonly Fetched[]) =>
      topics === null
        ? fetched.filter(({ name = '' }) => mayDescribe(hearing, name))
        : [...fetched, ...(refused?.merge([]) ?? [])],
  };
}

function refusedTopic<Topic extends AskedTopic>(topic: Topic, { errorCode }: Denial) {
  const nothing = { committedOffset: NO_OFFSET, committedLeaderEpoch: NO_EPOCH, metadata: '', errorCode };
  return { ...topic, partitions: topic.partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...nothing })) };
}
