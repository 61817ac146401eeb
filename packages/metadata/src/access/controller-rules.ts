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

const { CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS } = Operation;
const { TOPIC, GROUP, CLUSTER } = AclResource;

/** What brokers hand on to the active controller. */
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
  | 'describeQuorum'
  | 'createAcls'
  | 'deleteAcls'
  | 'alterClientQuotas'
  | 'alterUserScramCredentials';

interface Configured {
  readonly resourceType: number;
  readonly resourceName: string;
}

const ROLE_MEMBERS = 'role.members';

const createTopics = filteringResponse<'createTopics'>(
  unlessOnCluster(
    CREATE,
    perItem('createTopics', 'topics', 'topics', ({ name }, hearing) => {
      const denial = authorizeTopic(hearing, CREATE, name);
      return denial && { name, ...denial, configs: [] };
    }),
  ),
  (response, { judge }) => ({
    ...response,
    topics: response.topics.map((topic) => {
      if (topic.errorCode !== Errors.NONE || judge.rights.may(DESCRIBE_CONFIGS, TOPIC, topic.name)) return topic;
      const untold = { numPartitions: -1, replicationFactor: -1, configs: [] };
      return { ...topic, ...untold, topicConfigErrorCode: Errors.TOPIC_AUTHORIZATION_FAILED };
    }),
  }),
);

const deleteEach = perItem('deleteTopics', 'topics', 'responses', ({ name, topicId }, hearing) => {
  if (name === null) {
    const denial = authorizeTopic(hearing, DELETE, '', topicId);
    const known = hearing.image.topics.get(topicId)?.name;
    return denial && { name: known !== undefined && mayDescribe(hearing, known) ? known : null, topicId, ...denial };
  }
  // Who may describe a topic is told that there is none.
  if (mayDescribe(hearing, name) && hearing.image.topicNamed(name) === undefined) return undefined;
  const denial = authorizeTopic(hearing, DELETE, name) ?? authorizeTopic(hearing, DESCRIBE, name);
  return denial && { name, topicId, ...denial };
});

/** Older versions have a list of names. */
const deleteTopics: AccessRule<'deleteTopics'> = (request, hearing) => {
  const topics = [...request.topics, ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }))];
  return deleteEach({ ...request, topics, topicNames: [] }, hearing);
};

export const controllerRules: AccessRules<ForwardedName> = {
  createTopics,
  deleteTopics: unlessOnCluster(DELETE, deleteTopics),
  createPartitions: perItem('createPartitions', 'topics', 'results', ({ name }, hearing) => {
    const denial = authorizeTopic(hearing, ALTER, name);
    return denial && { name, ...denial };
  }),
  alterConfigs: perItem('alterConfigs', 'resources', 'responses', (resource, hearing) => {
    // What this request does not name is removed.
    const present = hearing.image.configs.of(resource.resourceType as ResourceType, resource.resourceName);
    return refusedChange(resource, [...present.keys(), ...resource.configs.map(({ name }) => name)], hearing);
  }),
  incrementalAlterConfigs: perItem('incrementalAlterConfigs', 'resources', 'responses', (resource, hearing) => {
    const names = resource.configs.map(({ name }) => name);
    return refusedChange(resource, names, hearing);
  }),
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

/** Topics and groups have rights of their own. The settings of all else are the cluster's. */
export function authorizeConfigResource(
  { judge }: AuthorizationContext,
  operation: number,
  { resourceType, resourceName }: Configured,
): Denial | undefined {
  if (resourceType === ResourceType.TOPIC) return judge.demand(operation, TOPIC, resourceName);
  if (resourceType === ResourceType.GROUP) return judge.demand(operation, GROUP, resourceName);
  return judge.demand(operation, CLUSTER, CLUSTER_NAME);
}

/** Who hands out roles hands out rights, so that takes what entries take. */
function refusedChange(resource: Configured, settings: readonly string[], hearing: AuthorizationContext) {
  const { resourceType, resourceName } = resource;
  const hasRoles = resourceType === ResourceType.BROKER && settings.includes(ROLE_MEMBERS);
  const hasOthers = !hasRoles || settings.some((name) => name !== ROLE_MEMBERS);
  const denial =
    (hasOthers ? authorizeConfigResource(hearing, ALTER_CONFIGS, resource) : undefined) ??
    (hasRoles ? hearing.judge.demand(ALTER, CLUSTER, CLUSTER_NAME) : undefined);
  return denial && { resourceType, resourceName, ...denial };
}

function usersIn({ deletions, upsertions }: RequestOf<'alterUserScramCredentials'>): string[] {
  return [...new Set([...deletions, ...upsertions].map(({ name }) => name))];
}
