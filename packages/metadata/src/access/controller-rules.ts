import { Errors, ZERO_UUID } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { AclResource, CLUSTER_NAME, type Denial, Operation } from '@moldau/security';
import { ResourceType } from '../configuration-image.ts';
import {
  type AccessRule,
  type AccessRules,
  type AuthorizationContext,
  authorizeTopic,
  filteringResponse,
  mayDescribe,
  onCluster,
  perItem,
  perRequest,
  unlessOnCluster,
} from './access-rule.ts';
import { authorizeDeadLetters, type ConfigChange } from './dead-letter-rule.ts';

const { CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;
const { TOPIC, GROUP, CLUSTER } = AclResource;

/** The APIs that brokers forward to the active controller. */
export type ForwardedName =
  | 'createTopics'
  | 'deleteTopics'
  | 'createPartitions'
  | 'alterConfigs'
  | 'incrementalAlterConfigs'
  | 'electLeaders'
  | 'alterPartitionReassignments'
  | 'listPartitionReassignments'
  | 'updateFeatures'
  | 'unregisterBroker'
  | 'addRaftVoter'
  | 'removeRaftVoter'
  | 'unregisterController'
  | 'describeQuorum'
  | 'createAcls'
  | 'deleteAcls'
  | 'alterClientQuotas'
  | 'alterUserScramCredentials';

interface ConfigTarget {
  readonly resourceType: number;
  readonly resourceName: string;
}

const ROLE_MEMBERS = 'role.members';

const createTopics = filteringResponse<'createTopics'>(
  unlessOnCluster(
    CREATE,
    perItem('createTopics', 'topics', 'topics', ({ name }, context) => {
      const denial = authorizeTopic(context, CREATE, name);
      return denial && { name, ...denial, configs: [] };
    }),
  ),
  (response, { authorizer }) => ({
    ...response,
    topics: response.topics.map((topic) => {
      if (topic.errorCode !== Errors.NONE || authorizer.permissions.may(DESCRIBE_CONFIGS, TOPIC, topic.name))
        return topic;
      const hidden = { numPartitions: -1, replicationFactor: -1, configs: [] };
      return { ...topic, ...hidden, topicConfigErrorCode: Errors.TOPIC_AUTHORIZATION_FAILED };
    }),
  }),
);

const deleteEach = perItem('deleteTopics', 'topics', 'responses', ({ name, topicId }, context) => {
  if (name === null) {
    const denial = authorizeTopic(context, DELETE, '', topicId);
    const known = context.image.topics.get(topicId)?.name;
    return denial && { name: known !== undefined && mayDescribe(context, known) ? known : null, topicId, ...denial };
  }
  // If the topic does not exist and the client may describe it, let the handler return UNKNOWN_TOPIC_OR_PARTITION.
  if (mayDescribe(context, name) && context.image.topicNamed(name) === undefined) return undefined;
  const denial = authorizeTopic(context, DELETE, name) ?? authorizeTopic(context, DESCRIBE, name);
  return denial && { name, topicId, ...denial };
});

/** Older request versions list the topics in `topicNames`. */
const deleteTopics: AccessRule<'deleteTopics'> = (request, context) => {
  const topics = [...request.topics, ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }))];
  return deleteEach({ ...request, topics, topicNames: [] }, context);
};

export const controllerRules: AccessRules<ForwardedName> = {
  createTopics,
  deleteTopics: unlessOnCluster(DELETE, deleteTopics),
  createPartitions: perItem('createPartitions', 'topics', 'results', ({ name }, context) => {
    const denial = authorizeTopic(context, ALTER, name);
    return denial && { name, ...denial };
  }),
  alterConfigs: perItem('alterConfigs', 'resources', 'responses', (resource, context) =>
    denyConfigChange(resource, true, context),
  ),
  incrementalAlterConfigs: perItem('incrementalAlterConfigs', 'resources', 'responses', (resource, context) =>
    denyConfigChange(resource, false, context),
  ),
  electLeaders: perRequest('electLeaders', onCluster(ALTER), (denial, { topicPartitions }, version) => ({
    ...(version > 0 && denial),
    replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions.map((partitionId) => ({ partitionId, ...denial })),
    })),
  })),
  alterPartitionReassignments: perRequest('alterPartitionReassignments', onCluster(ALTER), (denial, { topics }) => ({
    ...denial,
    responses: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...denial })),
    })),
  })),
  listPartitionReassignments: perRequest('listPartitionReassignments', onCluster(DESCRIBE)),
  updateFeatures: perRequest('updateFeatures', onCluster(ALTER)),
  unregisterBroker: perRequest('unregisterBroker', onCluster(ALTER)),
  addRaftVoter: perRequest('addRaftVoter', onCluster(ALTER)),
  removeRaftVoter: perRequest('removeRaftVoter', onCluster(ALTER)),
  unregisterController: perRequest('unregisterController', onCluster(ALTER)),
  describeQuorum: perRequest('describeQuorum', onCluster(DESCRIBE)),
  createAcls: perRequest('createAcls', onCluster(ALTER), (denial, { creations }) => ({
    results: creations.map(() => denial),
  })),
  deleteAcls: perRequest('deleteAcls', onCluster(ALTER), (denial, { filters }) => ({
    filterResults: filters.map(() => ({ ...denial, matchingAcls: [] })),
  })),
  alterClientQuotas: perRequest('alterClientQuotas', onCluster(ALTER_CONFIGS), (denial, { entries }) => ({
    entries: entries.map(({ entity }) => ({ ...denial, entity })),
  })),
  alterUserScramCredentials: perRequest('alterUserScramCredentials', onCluster(ALTER), (denial, request) => ({
    results: usersIn(request).map((user) => ({ user, ...denial })),
  })),
};

/** Topic and group configs are authorized on their own resource, and all others on the cluster. */
export function authorizeConfigResource(
  { authorizer }: AuthorizationContext,
  operation: number,
  { resourceType, resourceName }: ConfigTarget,
): Denial | undefined {
  if (resourceType === ResourceType.TOPIC) return authorizer.authorize(operation, TOPIC, resourceName);
  if (resourceType === ResourceType.GROUP) return authorizer.authorize(operation, GROUP, resourceName);
  return authorizer.authorize(operation, CLUSTER, CLUSTER_NAME);
}

/**
 * Changing `role.members` grants permissions, so it needs ALTER on the cluster, as creating ACLs does. With
 * `replacesAll`, the configs that the request omits are removed, so those count as changed too.
 */
export function denyConfigChange(
  resource: ConfigChange,
  replacesAll: boolean,
  context: AuthorizationContext,
): (ConfigTarget & Denial) | undefined {
  const { resourceType, resourceName, configs } = resource;
  const removed = replacesAll ? context.image.configs.of(resourceType as ResourceType, resourceName).keys() : [];
  const settings = [...removed, ...configs.map(({ name }) => name)];
  const hasRoles = resourceType === ResourceType.BROKER && settings.includes(ROLE_MEMBERS);
  const hasOthers = !hasRoles || settings.some((name) => name !== ROLE_MEMBERS);
  const denial =
    (hasOthers ? authorizeConfigResource(context, ALTER_CONFIGS, resource) : undefined) ??
    (hasRoles ? context.authorizer.authorize(ALTER, CLUSTER, CLUSTER_NAME) : undefined) ??
    authorizeDeadLetters(resource, replacesAll, context);
  return denial && { resourceType, resourceName, ...denial };
}

function usersIn({ deletions, upsertions }: RequestOf<'alterUserScramCredentials'>): string[] {
  return [...new Set([...deletions, ...upsertions].map(({ name }) => name))];
}
