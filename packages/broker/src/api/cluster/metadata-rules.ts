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
import { isCursorLost } from './describe-topic-partitions.ts';
import { asksByIdTooEarly } from './metadata.ts';

const { CREATE, DESCRIBE } = Operation;
const { TOPIC, CLUSTER } = AclResource;

type AskedTopic = ItemOf<RequestOf<'metadata'>['topics']>;

/** The handler runs even if no topic is left: everybody may know the brokers. */
const namedTopics: AccessRule<'metadata'> = (request, hearing) => {
  if (asksByIdTooEarly(request, hearing.version)) return undefined;
  const creates = request.allowAutoTopicCreation && hearing.configuration['auto.create.topics.enable'];
  const topics = split(request.topics ?? [], (topic) => refusedTopic(topic, creates, hearing), hearing);
  if (topics === undefined) return undefined;
  const { allowed } = topics;
  return {
    request: { ...request, topics: allowed },
    // In version 0 a request without topics asks for all.
    complete: (response) => ({
      ...response,
      topics: [...(allowed.length > 0 ? response.topics : []), ...topics.merge([])],
    }),
  };
};

/** The names are settled before the handler cuts a page, for its cursor would tell the next one. */
const pagedTopics: AccessRule<'describeTopicPartitions'> = (request, hearing) => {
  if (isCursorLost(request)) return undefined;
  const { cursor } = request;
  const all = () => [...hearing.image.topics.values()].filter(({ name }) => mayDescribe(hearing, name));
  const named = request.topics.length > 0 ? request.topics : all();
  const names = [...new Set(named.map(({ name }) => name))].filter((name) => name >= (cursor?.topicName ?? '')).sort();
  const refused = request.topics.length === 0 ? undefined : split(names, refusedPage, hearing);
  const allowed = refused?.allowed ?? names;
  const refusals = refused?.merge([]) ?? [];
  if (allowed.length === 0) return respondWith('describeTopicPartitions', { topics: refusals, nextCursor: null });
  const topics = allowed.map((name) => ({ name }));
  return {
    request: { ...request, topics, cursor: cursor?.topicName === allowed[0] ? cursor : null },
    complete: (response) => ({ ...response, topics: [...response.topics, ...refusals] }),
  };
};

export const metadataRules = {
  metadata: filteringResponse<'metadata'>(namedTopics, shownMetadata),
  describeTopicPartitions: filteringResponse<'describeTopicPartitions'>(pagedTopics, (response, hearing) => ({
    ...response,
    topics: response.topics.map((topic) => withOperations(topic, hearing)),
  })),
} satisfies Partial<AccessRules<ApiName>>;

/** None without Describe. */
export function clusterOperations({ judge: { rights } }: AuthorizationContext): number {
  return rights.may(DESCRIBE, CLUSTER, CLUSTER_NAME) ? rights.operations(CLUSTER, CLUSTER_NAME) : 0;
}

function refusedTopic({ name, topicId }: AskedTopic, creates: boolean, hearing: AuthorizationContext) {
  const isNew = creates && name !== null && topicId === ZERO_UUID && hearing.image.topicNamed(name) === undefined;
  const denial =
    authorizeTopic(hearing, DESCRIBE, name ?? '', topicId) ??
    (isNew && !hearing.judge.permits(CREATE, CLUSTER, CLUSTER_NAME)
      ? authorizeTopic(hearing, CREATE, name)
      : undefined);
  return denial && { errorCode: denial.errorCode, name, topicId, partitions: [] };
}

function refusedPage(name: string, hearing: AuthorizationContext) {
  const denial = authorizeTopic(hearing, DESCRIBE, name);
  return denial && { errorCode: denial.errorCode, name, topicId: ZERO_UUID, partitions: [] };
}

function shownMetadata(
  response: ResponseInputOf<'metadata'>,
  hearing: AuthorizationContext,
  request: RequestOf<'metadata'>,
): ResponseInputOf<'metadata'> {
  const isOfAll = request.topics === null || request.topics.length === 0;
  const topics = isOfAll ? response.topics.filter(({ name }) => mayDescribe(hearing, name!)) : response.topics;
  return {
    ...response,
    topics: topics.map((topic) => withOperations(topic, hearing)),
    ...(response.clusterAuthorizedOperations !== undefined && {
      clusterAuthorizedOperations: clusterOperations(hearing),
    }),
  };
}

/** Where the handler has told of operations: it knows only those that there are. */
function withOperations<Topic extends { readonly name: string | null; readonly topicAuthorizedOperations?: number }>(
  topic: Topic,
  { judge }: AuthorizationContext,
): Topic {
  if (topic.topicAuthorizedOperations === undefined) return topic;
  return { ...topic, topicAuthorizedOperations: judge.rights.operations(TOPIC, topic.name ?? '') };
}
