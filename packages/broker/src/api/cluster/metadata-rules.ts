import { ZERO_UUID } from '@moldau/core';
import type { ApiName, RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type AccessRule,
  type AccessRules,
  type AuthorizationContext,
  authorizeTopic,
  filteringResponse,
  type ItemOf,
  mayDescribe,
  respondWith,
  split,
} from '@moldau/metadata';
import { AclResource, CLUSTER_NAME, Operation } from '@moldau/security';
import { isCursorInvalid } from './describe-topic-partitions.ts';
import { usesUnsupportedTopicIds } from './metadata.ts';

const { CREATE, DESCRIBE } = Operation;
const { TOPIC, CLUSTER } = AclResource;

type RequestedTopic = ItemOf<RequestOf<'metadata'>['topics']>;

/**
 * Authorizes each requested topic. The handler runs even if all are denied, because any client may list the brokers.
 */
const namedTopics: AccessRule<'metadata'> = (request, auth) => {
  if (usesUnsupportedTopicIds(request, auth.version)) return undefined;
  const creates = request.allowAutoTopicCreation && auth.configuration['auto.create.topics.enable'];
  const topics = split(request.topics ?? [], (topic) => deniedTopic(topic, creates, auth), auth);
  if (topics === undefined) return undefined;
  const { allowed } = topics;
  return {
    request: { ...request, topics: allowed },
    // In version 0 an empty list means all topics, so the handler's topics are dropped if none was allowed.
    complete: (response) => ({
      ...response,
      topics: [...(allowed.length > 0 ? response.topics : []), ...topics.merge([])],
    }),
  };
};

/**
 * Filters the topics before the handler builds a page. Otherwise the cursor could reveal the name of a hidden topic.
 */
const pagedTopics: AccessRule<'describeTopicPartitions'> = (request, auth) => {
  if (isCursorInvalid(request)) return undefined;
  const { cursor } = request;
  const all = () => [...auth.image.topics.values()].filter(({ name }) => mayDescribe(auth, name));
  const named = request.topics.length > 0 ? request.topics : all();
  const names = [...new Set(named.map(({ name }) => name))].filter((name) => name >= (cursor?.topicName ?? '')).sort();
  const denied = request.topics.length === 0 ? undefined : split(names, deniedPageTopic, auth);
  const allowed = denied?.allowed ?? names;
  const denials = denied?.merge([]) ?? [];
  if (allowed.length === 0) return respondWith('describeTopicPartitions', { topics: denials, nextCursor: null });
  const topics = allowed.map((name) => ({ name }));
  return {
    request: { ...request, topics, cursor: cursor?.topicName === allowed[0] ? cursor : null },
    complete: (response) => ({ ...response, topics: [...response.topics, ...denials] }),
  };
};

export const metadataRules = {
  metadata: filteringResponse<'metadata'>(namedTopics, filterMetadata),
  describeTopicPartitions: filteringResponse<'describeTopicPartitions'>(pagedTopics, (response, auth) => ({
    ...response,
    topics: response.topics.map((topic) => withOperations(topic, auth)),
  })),
} satisfies Partial<AccessRules<ApiName>>;

/** Returns the client's authorized operations on the cluster; none without the Describe permission. */
export function clusterOperations({ authorizer: { permissions } }: AuthorizationContext): number {
  return permissions.may(DESCRIBE, CLUSTER, CLUSTER_NAME) ? permissions.operations(CLUSTER, CLUSTER_NAME) : 0;
}

function deniedTopic({ name, topicId }: RequestedTopic, creates: boolean, auth: AuthorizationContext) {
  const isNew = creates && name !== null && topicId === ZERO_UUID && auth.image.topicNamed(name) === undefined;
  const denial =
    authorizeTopic(auth, DESCRIBE, name ?? '', topicId) ??
    (isNew && !auth.authorizer.tryAuthorize(CREATE, CLUSTER, CLUSTER_NAME)
      ? authorizeTopic(auth, CREATE, name)
      : undefined);
  return denial && { errorCode: denial.errorCode, name, topicId, partitions: [] };
}

function deniedPageTopic(name: string, auth: AuthorizationContext) {
  const denial = authorizeTopic(auth, DESCRIBE, name);
  return denial && { errorCode: denial.errorCode, name, topicId: ZERO_UUID, partitions: [] };
}

function filterMetadata(
  response: ResponseInputOf<'metadata'>,
  auth: AuthorizationContext,
  request: RequestOf<'metadata'>,
): ResponseInputOf<'metadata'> {
  const isForAllTopics = request.topics === null || request.topics.length === 0;
  const topics = isForAllTopics ? response.topics.filter(({ name }) => mayDescribe(auth, name!)) : response.topics;
  return {
    ...response,
    topics: topics.map((topic) => withOperations(topic, auth)),
    ...(response.clusterAuthorizedOperations !== undefined && {
      clusterAuthorizedOperations: clusterOperations(auth),
    }),
  };
}

/** The handler reports every operation as authorized. This narrows that to what the client may do on the topic. */
function withOperations<Topic extends { readonly name: string | null; readonly topicAuthorizedOperations?: number }>(
  topic: Topic,
  { authorizer }: AuthorizationContext,
): Topic {
  if (topic.topicAuthorizedOperations === undefined) return topic;
  return { ...topic, topicAuthorizedOperations: authorizer.permissions.operations(TOPIC, topic.name ?? '') };
}
