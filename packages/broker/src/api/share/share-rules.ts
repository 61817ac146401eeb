import { IdMap } from '@moldau/coordinator';
import { Errors, ZERO_UUID } from '@moldau/core';
import type { ApiName, RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type AccessRule,
  type AccessRules,
  type AuthorizationContext,
  authorizeTopic,
  filteringResponse,
  inOrder,
  mayDescribe,
  perItem,
  perRequest,
} from '@moldau/metadata';
import { AclResource, Operation } from '@moldau/security';
import { authorizeGroupRead, authorizeTopics, NO_GROUP, onGroup, withOperations } from '../groups/group-rules.ts';

const { READ, DELETE, DESCRIBE } = Operation;
const { GROUP } = AclResource;

type DescribedGroup = ResponseInputOf<'shareGroupDescribe'>['groups'][number];
type GroupOffsets = ResponseInputOf<'describeShareGroupOffsets'>['groups'][number];

/** The handlers authorize the topics, because a session has some that the request does not name. */
function authorizeSession({ groupId }: { readonly groupId: string | null }, auth: AuthorizationContext) {
  return authorizeGroupRead({ groupId: groupId ?? '' }, auth);
}

const shareGroupDescribe = filteringResponse<'shareGroupDescribe'>(
  perItem('shareGroupDescribe', 'groupIds', 'groups', (groupId, { authorizer }) => {
    const denial = authorizer.authorize(DESCRIBE, GROUP, groupId);
    return denial && { groupId, ...denial, ...NO_GROUP };
  }),
  (response, auth) => ({ ...response, groups: response.groups.map((group) => filterGroup(group, auth)) }),
);

const describeShareGroupOffsets: AccessRule<'describeShareGroupOffsets'> = filteringResponse(
  perItem('describeShareGroupOffsets', 'groups', 'groups', ({ groupId }, { authorizer }) => {
    const denial = authorizer.authorize(DESCRIBE, GROUP, groupId);
    return denial && { groupId, topics: [], ...denial };
  }),
  (response, auth, request) => {
    const wantsAll = groupsWithAllTopics(request);
    const groups = response.groups.map((group) => filterOffsets(group, wantsAll(group.groupId), auth));
    return { ...response, groups };
  },
);

export const shareRules = {
  shareGroupHeartbeat: perRequest(
    'shareGroupHeartbeat',
    (request, auth) => authorizeGroupRead(request, auth) ?? authorizeTopics(request.subscribedTopicNames ?? [], auth),
  ),
  shareGroupDescribe,
  shareFetch: perRequest('shareFetch', authorizeSession),
  shareAcknowledge: perRequest('shareAcknowledge', authorizeSession),
  describeShareGroupOffsets,
  alterShareGroupOffsets: inOrder<'alterShareGroupOffsets'>(
    perRequest('alterShareGroupOffsets', authorizeGroupRead),
    perItem('alterShareGroupOffsets', 'topics', 'responses', ({ topicName, partitions }, auth) => {
      const denial = authorizeTopic(auth, READ, topicName);
      if (denial === undefined) return undefined;
      const denied = partitions.map(({ partitionIndex }) => ({ partitionIndex, ...denial }));
      return { topicName, topicId: ZERO_UUID, partitions: denied };
    }),
  ),
  deleteShareGroupOffsets: inOrder<'deleteShareGroupOffsets'>(
    perRequest('deleteShareGroupOffsets', onGroup(DELETE)),
    perItem('deleteShareGroupOffsets', 'topics', 'responses', ({ topicName }, auth) => {
      const denial = authorizeTopic(auth, READ, topicName);
      return denial && { topicName, topicId: ZERO_UUID, ...denial };
    }),
  ),
} satisfies Partial<AccessRules<ApiName>>;

function filterGroup(group: DescribedGroup, auth: AuthorizationContext): DescribedGroup {
  const topics = group.members.flatMap(({ assignment }) =>
    assignment.topicPartitions.map(({ topicName }) => topicName),
  );
  if (authorizeTopics([...new Set(topics)], auth) === undefined) return withOperations(group, auth);
  const errorMessage = `${auth.authorizer.permissions.principal} needs DESCRIBE on every topic of group ${group.groupId}`;
  return { groupId: group.groupId, errorCode: Errors.TOPIC_AUTHORIZATION_FAILED, errorMessage, ...NO_GROUP };
}

/** As in the handler, the last entry of a repeated group counts. */
function groupsWithAllTopics({ groups }: RequestOf<'describeShareGroupOffsets'>): (groupId: string) => boolean {
  const wantsAll = new IdMap(groups.map(({ groupId, topics }) => [groupId, topics === null]));
  return (groupId) => wantsAll.get(groupId) ?? true;
}

/** A topic that the client may not describe is left out, or gets an error if the client has named it. */
function filterOffsets(group: GroupOffsets, wantsAll: boolean, auth: AuthorizationContext): GroupOffsets {
  if (wantsAll) return { ...group, topics: group.topics.filter(({ topicName }) => mayDescribe(auth, topicName)) };
  const topics = group.topics.map((topic) => {
    const denial = authorizeTopic(auth, DESCRIBE, topic.topicName);
    if (denial === undefined) return topic;
    const unknown = { startOffset: -1, leaderEpoch: 0, lag: -1, ...denial };
    const partitions = topic.partitions.map(({ partitionIndex }) => ({ partitionIndex, ...unknown }));
    return { topicName: topic.topicName, topicId: ZERO_UUID, partitions };
  });
  return { ...group, topics };
}
