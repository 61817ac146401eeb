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

/** A topic in a request that commits or deletes offsets. */
interface OffsetTopic {
  readonly name: string;
  readonly topicId?: TopicId;
  readonly partitions: readonly { readonly partitionIndex: number }[];
}

/** The first version of FindCoordinator with several keys in one request. */
const BATCHED_SINCE = 4;
/** The first version of JoinGroup whose error responses have a null protocol name. */
const NULL_PROTOCOL_SINCE = 7;
/** The first version of DescribeGroups with an error message. */
const ERROR_MESSAGE_SINCE = 6;

const NO_COORDINATOR = { nodeId: -1, host: '', port: -1 };
export const NO_GROUP = { groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };

export const authorizeGroupRead = onGroup(READ);

/**
 * Authorizes each key. A request without keys gets an empty response here, because the handler would otherwise create
 * an internal topic for a client that passed no check (W15).
 */
const findCoordinator: AccessRule<'findCoordinator'> = (request, auth) => {
  const { keyType, coordinatorKeys } = request;
  if (auth.version < BATCHED_SINCE) {
    const denial = authorizeKey(keyType, request.key, auth);
    return denial && respondWith('findCoordinator', { ...denial, ...NO_COORDINATOR });
  }
  if (coordinatorKeys.length === 0) return respondWith('findCoordinator', {});
  return perItem('findCoordinator', 'coordinatorKeys', 'coordinators', (key) => {
    const denial = authorizeKey(keyType, key, auth);
    return denial && { key, ...denial, ...NO_COORDINATOR };
  })(request, auth);
};

const describeGroups = filteringResponse<'describeGroups'>(
  perItem('describeGroups', 'groups', 'groups', (groupId, { authorizer, version }) => {
    const denial = authorizer.authorize(DESCRIBE, GROUP, groupId);
    if (denial === undefined) return undefined;
    const empty = { groupState: '', protocolType: '', protocolData: '', members: [] };
    return { groupId, ...(version >= ERROR_MESSAGE_SINCE ? denial : { errorCode: denial.errorCode }), ...empty };
  }),
  (response, auth) => ({ ...response, groups: response.groups.map((group) => withOperations(group, auth)) }),
);

const consumerGroupDescribe = filteringResponse<'consumerGroupDescribe'>(
  perItem('consumerGroupDescribe', 'groupIds', 'groups', (groupId, { authorizer }) => {
    const denial = authorizer.authorize(DESCRIBE, GROUP, groupId);
    return denial && { groupId, ...denial, ...NO_GROUP };
  }),
  (response, auth) => ({ ...response, groups: response.groups.map((group) => filterGroup(group, auth)) }),
);

/**
 * Requires Read on the group and Describe on the subscribed topics. The coordinator assigns only topics that the member
 * may describe. If that permission ends while the response waits for its commit, the member must repeat its heartbeat.
 */
const consumerGroupHeartbeat = filteringResponse<'consumerGroupHeartbeat'>(
  perRequest('consumerGroupHeartbeat', (request, auth) => {
    return authorizeGroupRead(request, auth) ?? authorizeTopics(request.subscribedTopicNames ?? [], auth);
  }),
  (response, auth) => {
    const isVisible = response.assignment?.topicPartitions.every(({ topicId }) => {
      const topic = auth.image.topics.get(topicId);
      return topic === undefined || mayDescribe(auth, topic.name);
    });
    if (isVisible !== false) return response;
    const errorMessage = 'The permissions of the member changed during its heartbeat.';
    return {
      throttleTimeMs: 0,
      errorCode: Errors.COORDINATOR_LOAD_IN_PROGRESS,
      errorMessage,
      memberEpoch: 0,
      heartbeatIntervalMs: 0,
    };
  },
);

export const groupRules = {
  findCoordinator,
  joinGroup: perRequest('joinGroup', authorizeGroupRead, (denial, _request, version) => ({
    ...denial,
    protocolName: version >= NULL_PROTOCOL_SINCE ? null : '',
  })),
  heartbeat: perRequest('heartbeat', authorizeGroupRead),
  leaveGroup: perRequest('leaveGroup', authorizeGroupRead),
  syncGroup: perRequest('syncGroup', authorizeGroupRead),
  consumerGroupHeartbeat,
  describeGroups,
  consumerGroupDescribe,
  listGroups: unlessOnCluster(
    DESCRIBE,
    filteringResponse<'listGroups'>(open, (response, { authorizer }) => ({
      ...response,
      groups: response.groups.filter(({ groupId }) => authorizer.permissions.may(DESCRIBE, GROUP, groupId)),
    })),
  ),
  deleteGroups: perItem('deleteGroups', 'groupsNames', 'results', (groupId, { authorizer }) => {
    const denial = authorizer.authorize(DELETE, GROUP, groupId);
    return denial && { groupId, ...denial };
  }),
  offsetCommit: inOrder<'offsetCommit'>(
    perRequest('offsetCommit', authorizeGroupRead, deniedOffsets),
    perItem('offsetCommit', 'topics', 'topics', unreadableTopic),
  ),
  offsetDelete: inOrder<'offsetDelete'>(
    perRequest('offsetDelete', onGroup(DELETE)),
    perItem('offsetDelete', 'topics', 'topics', unreadableTopic),
  ),
  offsetFetch: offsetFetchRule,
} satisfies Partial<AccessRules<ApiName>>;

/** Returns the error entry for a topic whose offsets the client may not change because it lacks Read on the topic. */
export function unreadableTopic<Topic extends OffsetTopic>(topic: Topic, auth: AuthorizationContext) {
  const denial = authorizeTopic(auth, READ, topic.name, topic.topicId);
  return denial && deniedTopic(topic, denial);
}

export function deniedOffsets<Topic extends OffsetTopic>(
  denial: Denial,
  request: { readonly topics: readonly Topic[] },
) {
  return { topics: request.topics.map((topic) => deniedTopic(topic, denial)) };
}

function deniedTopic<Topic extends OffsetTopic>(topic: Topic, { errorCode }: Denial) {
  return { ...topic, partitions: topic.partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })) };
}

export function onGroup(operation: number) {
  return ({ groupId }: { readonly groupId: string }, { authorizer }: AuthorizationContext) =>
    authorizer.authorize(operation, GROUP, groupId);
}

/** Authorizes a coordinator key of type 0 (group), 1 (transactional id) or 2 (share group state). */
function authorizeKey(keyType: number, key: string, { authorizer }: AuthorizationContext): Denial | undefined {
  if (keyType === 0) return authorizer.authorize(DESCRIBE, GROUP, key);
  if (keyType === 1) return authorizer.authorize(DESCRIBE, TRANSACTIONAL_ID, key);
  return keyType === 2 ? authorizer.authorize(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME) : undefined;
}

/** Returns the denial for the first topic that the client may not describe. */
export function authorizeTopics(topics: readonly string[], auth: AuthorizationContext): Denial | undefined {
  for (const topic of topics) {
    const denial = authorizeTopic(auth, DESCRIBE, topic);
    if (denial !== undefined) return denial;
  }
  return undefined;
}

function filterGroup(group: ConsumerGroup, auth: AuthorizationContext): ConsumerGroup {
  const topics = group.members
    .flatMap(({ assignment, targetAssignment }) => [...assignment.topicPartitions, ...targetAssignment.topicPartitions])
    .map(({ topicName }) => topicName);
  if (authorizeTopics([...new Set(topics)], auth) === undefined) return withOperations(group, auth);
  const errorMessage = `${auth.authorizer.permissions.principal} needs DESCRIBE on every topic of group ${group.groupId}`;
  return { groupId: group.groupId, errorCode: Errors.TOPIC_AUTHORIZATION_FAILED, errorMessage, ...NO_GROUP };
}

/** The handler reports every operation as authorized. This narrows that to what the client may do on the group. */
export function withOperations<Group extends { readonly groupId: string; readonly authorizedOperations?: number }>(
  group: Group,
  { authorizer }: AuthorizationContext,
): Group {
  if ((group.authorizedOperations ?? -1) < 0) return group;
  return { ...group, authorizedOperations: authorizer.permissions.operations(GROUP, group.groupId) };
}
