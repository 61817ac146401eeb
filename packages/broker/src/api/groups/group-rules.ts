import { Errors, type TopicId } from '@moldau/core';
import type { ApiName, ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type AccessRule,
  type AccessRules,
  type AuthorizationContext,
  authorizeTopic,
  filteringResponse,
  type ItemOf,
  inOrder,
  mayDescribe,
  open,
  perItem,
  perRequest,
  respondWith,
  unlessOnCluster,
} from '@moldau/metadata';
import { AclResource, CLUSTER_NAME, type Denial, Operation } from '@moldau/security';
import { offsetFetchRule } from './offset-fetch-rule.ts';

const { READ, DELETE, DESCRIBE, CLUSTER_ACTION } = Operation;
const { GROUP, CLUSTER, TRANSACTIONAL_ID } = AclResource;

type ConsumerGroup = ItemOf<ResponseInputOf<'consumerGroupDescribe'>['groups']>;

/** A topic as the requests about offsets name it. */
interface OffsetTopic {
  readonly name: string;
  readonly topicId?: TopicId;
  readonly partitions: readonly { readonly partitionIndex: number }[];
}

/** The first versions that ask for several coordinators, name no protocol in a refusal, and describe an error in words. */
const SEVERAL_SINCE = 4;
const NAMELESS_SINCE = 7;
const WORDS_SINCE = 6;

const NOBODY = { nodeId: -1, host: '', port: -1 };
const NO_GROUP = { groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };

export const readsGroup = onGroup(READ);

/** The first question makes an internal topic, so one about no key does not reach the handler either (W15). */
const findCoordinator: AccessRule<'findCoordinator'> = (request, hearing) => {
  const { keyType, coordinatorKeys } = request;
  if (hearing.version < SEVERAL_SINCE) {
    const denial = demandKey(keyType, request.key, hearing);
    return denial && respondWith('findCoordinator', { ...denial, ...NOBODY });
  }
  if (coordinatorKeys.length === 0) return respondWith('findCoordinator', {});
  return perItem('findCoordinator', 'coordinatorKeys', 'coordinators', (key) => {
    const denial = demandKey(keyType, key, hearing);
    return denial && { key, ...denial, ...NOBODY };
  })(request, hearing);
};

const describeGroups = filteringResponse<'describeGroups'>(
  perItem('describeGroups', 'groups', 'groups', (groupId, { judge, version }) => {
    const denial = judge.demand(DESCRIBE, GROUP, groupId);
    if (denial === undefined) return undefined;
    const nothing = { groupState: '', protocolType: '', protocolData: '', members: [] };
    return { groupId, ...(version >= WORDS_SINCE ? denial : { errorCode: denial.errorCode }), ...nothing };
  }),
  (response, hearing) => ({ ...response, groups: response.groups.map((group) => withOperations(group, hearing)) }),
);

const consumerGroupDescribe = filteringResponse<'consumerGroupDescribe'>(
  perItem('consumerGroupDescribe', 'groupIds', 'groups', (groupId, { judge }) => {
    const denial = judge.demand(DESCRIBE, GROUP, groupId);
    return denial && { groupId, ...denial, ...NO_GROUP };
  }),
  (response, hearing) => ({ ...response, groups: response.groups.map((group) => shownGroup(group, hearing)) }),
);

/** A pattern is matched with the rights of one member. What it has found is kept from the others that may not see it. */
const consumerGroupHeartbeat = filteringResponse<'consumerGroupHeartbeat'>(
  perRequest('consumerGroupHeartbeat', (request, hearing) => {
    return readsGroup(request, hearing) ?? demandAll(request.subscribedTopicNames ?? [], hearing);
  }),
  (response, hearing) => {
    if (!response.assignment) return response;
    const topicPartitions = response.assignment.topicPartitions.filter(({ topicId }) => {
      const topic = hearing.image.topics.get(topicId);
      return topic === undefined || mayDescribe(hearing, topic.name);
    });
    return { ...response, assignment: { topicPartitions } };
  },
);

export const groupRules = {
  findCoordinator,
  joinGroup: perRequest('joinGroup', readsGroup, (denial, _request, version) => ({
    ...denial,
    protocolName: version >= NAMELESS_SINCE ? null : '',
  })),
  heartbeat: perRequest('heartbeat', readsGroup),
  leaveGroup: perRequest('leaveGroup', readsGroup),
  syncGroup: perRequest('syncGroup', readsGroup),
  consumerGroupHeartbeat,
  describeGroups,
  consumerGroupDescribe,
  listGroups: unlessOnCluster(
    DESCRIBE,
    filteringResponse<'listGroups'>(open, (response, { judge }) => ({
      ...response,
      groups: response.groups.filter(({ groupId }) => judge.rights.may(DESCRIBE, GROUP, groupId)),
    })),
  ),
  deleteGroups: perItem('deleteGroups', 'groupsNames', 'results', (groupId, { judge }) => {
    const denial = judge.demand(DELETE, GROUP, groupId);
    return denial && { groupId, ...denial };
  }),
  offsetCommit: inOrder<'offsetCommit'>(
    perRequest('offsetCommit', readsGroup, refusedOffsets),
    perItem('offsetCommit', 'topics', 'topics', unreadableTopic),
  ),
  offsetDelete: inOrder<'offsetDelete'>(
    perRequest('offsetDelete', onGroup(DELETE)),
    perItem('offsetDelete', 'topics', 'topics', unreadableTopic),
  ),
  offsetFetch: offsetFetchRule,
} satisfies Partial<AccessRules<ApiName>>;

/** The refusal for a topic whose offsets the client would write and may not read. */
export function unreadableTopic<Topic extends OffsetTopic>(topic: Topic, hearing: AuthorizationContext) {
  const denial = authorizeTopic(hearing, READ, topic.name, topic.topicId);
  return denial && refusedTopic(topic, denial);
}

export function refusedOffsets<Topic extends OffsetTopic>(
  denial: Denial,
  request: { readonly topics: readonly Topic[] },
) {
  return { topics: request.topics.map((topic) => refusedTopic(topic, denial)) };
}

function refusedTopic<Topic extends OffsetTopic>(topic: Topic, { errorCode }: Denial) {
  return { ...topic, partitions: topic.partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })) };
}

function onGroup(operation: number) {
  return ({ groupId }: { readonly groupId: string }, { judge }: AuthorizationContext) =>
    judge.demand(operation, GROUP, groupId);
}

/** By Kafka's types of keys: a group, a transactional id, and the state of share groups. */
function demandKey(keyType: number, key: string, { judge }: AuthorizationContext): Denial | undefined {
  if (keyType === 0) return judge.demand(DESCRIBE, GROUP, key);
  if (keyType === 1) return judge.demand(DESCRIBE, TRANSACTIONAL_ID, key);
  return keyType === 2 ? judge.demand(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME) : undefined;
}

/** The first of these topics that the client may not describe. */
function demandAll(topics: readonly string[], hearing: AuthorizationContext): Denial | undefined {
  for (const topic of topics) {
    const denial = authorizeTopic(hearing, DESCRIBE, topic);
    if (denial !== undefined) return denial;
  }
  return undefined;
}

function shownGroup(group: ConsumerGroup, hearing: AuthorizationContext): ConsumerGroup {
  const topics = group.members
    .flatMap(({ assignment, targetAssignment }) => [...assignment.topicPartitions, ...targetAssignment.topicPartitions])
    .map(({ topicName }) => topicName);
  if (demandAll([...new Set(topics)], hearing) === undefined) return withOperations(group, hearing);
  const errorMessage = `${hearing.judge.rights.principal} needs DESCRIBE on every topic of group ${group.groupId}`;
  return { groupId: group.groupId, errorCode: Errors.TOPIC_AUTHORIZATION_FAILED, errorMessage, ...NO_GROUP };
}

/** Where the handler has told of operations: it knows only those that there are. */
function withOperations<Group extends { readonly groupId: string; readonly authorizedOperations?: number }>(
  group: Group,
  { judge }: AuthorizationContext,
): Group {
  if ((group.authorizedOperations ?? -1) < 0) return group;
  return { ...group, authorizedOperations: judge.rights.operations(GROUP, group.groupId) };
}
