import { Errors, errorInfo, groupOwnSettings, nodeSettings, type Settings, topicSettings } from '@moldau/core';
import { apis, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { type AuditLog, entryText, FAILURES_AUDITED_MAX, isDenial } from '@moldau/security';
import type { AdminName, Requester } from '../runtime/controller-calls.ts';

/** The description of an attempted change, and its error code. */
type Attempt = readonly [what: string, errorCode: number | undefined];

type Attempts = {
  readonly [Name in AdminName]: (request: RequestOf<Name>, response: ResponseInputOf<Name>) => readonly Attempt[];
};

interface GivenSetting {
  readonly name: string;
  readonly value: string | null;
  readonly configOperation?: number;
}

interface Configured {
  readonly resourceType: number;
  readonly resourceName: string;
}

const configured: Readonly<Record<number, readonly [kind: string, settings: Settings]>> = {
  [ResourceType.TOPIC]: ['topic', topicSettings],
  [ResourceType.GROUP]: ['group', groupOwnSettings],
  [ResourceType.BROKER]: ['broker', nodeSettings],
  [ResourceType.BROKER_LOGGER]: ['broker', { root: nodeSettings['log.level'] }],
};

/** Indexed by the operation codes of IncrementalAlterConfigs (KIP-339). */
const settingOperations = ['set', 'remove', 'append', 'subtract'];

const attemptsOf: Attempts = {
  // When many clients auto-create the same topic, all but one get TOPIC_ALREADY_EXISTS. That is not worth auditing.
  createTopics: (_, { topics }) =>
    topics
      .filter(({ errorCode }) => errorCode !== Errors.TOPIC_ALREADY_EXISTS)
      .map(({ name, errorCode }) => [`create topic ${name}`, errorCode]),
  deleteTopics: (_, { responses }) =>
    responses.map(({ name, topicId, errorCode }) => [`delete topic ${name ?? topicId}`, errorCode]),
  createPartitions({ topics }, { results }) {
    const counts = new Map(topics.map(({ name, count }) => [name, count]));
    return results.map(({ name, errorCode }) => [`grow topic ${name} to ${counts.get(name)} partitions`, errorCode]);
  },
  alterConfigs: ({ resources }, { responses }) =>
    resources.map((resource, i) => [`replace ${settingsText(resource, resource.configs)}`, responses[i]?.errorCode]),
  incrementalAlterConfigs: ({ resources }, { responses }) =>
    resources.map((resource, i) => [`change ${settingsText(resource, resource.configs)}`, responses[i]?.errorCode]),
  electLeaders: ({ electionType }, { replicaElectionResults }) =>
    replicaElectionResults.flatMap(({ topic, partitionResult }) =>
      partitionResult
        .filter(({ errorCode }) => errorCode !== Errors.ELECTION_NOT_NEEDED)
        .map(({ partitionId, errorCode }): Attempt => {
          return [`elect ${electionType === 0 ? 'the preferred' : 'any'} leader of ${topic}-${partitionId}`, errorCode];
        }),
    ),
  alterPartitionReassignments: (_, { responses }) =>
    responses.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, errorCode }): Attempt => [`reassign ${name}-${partitionIndex}`, errorCode]),
    ),
  listPartitionReassignments: () => [],
  updateFeatures: ({ featureUpdates }, { errorCode }) =>
    featureUpdates.map(({ feature, maxVersionLevel }) => [`set feature ${feature} to ${maxVersionLevel}`, errorCode]),
  unregisterBroker: ({ brokerId }, { errorCode }) => [[`unregister broker ${brokerId}`, errorCode]],
  addRaftVoter: ({ voterId, voterDirectoryId }, { errorCode }) => [
    [`add voter ${voterId} with directory ${voterDirectoryId}`, errorCode],
  ],
  removeRaftVoter: ({ voterId, voterDirectoryId }, { errorCode }) => [
    [`remove voter ${voterId} with directory ${voterDirectoryId}`, errorCode],
  ],
  unregisterController: ({ controllerId }, { errorCode }) => [[`unregister controller ${controllerId}`, errorCode]],
  createAcls: ({ creations }, { results }) =>
    creations.map((entry, i) => [
      `add ${entryText({ ...entry, patternType: entry.resourcePatternType })}`,
      results[i]?.errorCode,
    ]),
  deleteAcls: (_, { filterResults }) =>
    filterResults.flatMap(({ errorCode, matchingAcls }): Attempt[] => {
      if (errorCode !== Errors.NONE) return [['remove entries', errorCode]];
      return matchingAcls.map((entry) => [`remove ${entryText({ patternType: 3, ...entry })}`, entry.errorCode]);
    }),
  alterClientQuotas({ entries }, response) {
    const nameOf = (entity: readonly { readonly entityType: string; readonly entityName: string | null }[]) =>
      entity.map(({ entityType, entityName }) => `${entityType} ${entityName ?? '(default)'}`).join(' and ');
    const errors = new Map(response.entries.map(({ entity, errorCode }) => [nameOf(entity), errorCode]));
    return entries.map(({ entity, ops }) => {
      const changes = ops.map(({ key, value, remove }) => (remove ? `remove ${key}` : `set ${key}=${value}`));
      return [`change the quotas of ${nameOf(entity)}: ${changes.join(', ')}`, errors.get(nameOf(entity))];
    });
  },
  alterUserScramCredentials({ upsertions }, { results }) {
    const given = new Set(upsertions.map(({ name }) => name));
    return results.map(({ user, errorCode }) => [
      `${given.has(user) ? 'set' : 'remove'} credentials of user ${user}`,
      errorCode,
    ]);
  },
};

/**
 * Writes one audit line per change that a request made or failed to make. Denials were audited during authorization.
 */
export function auditChanges<Name extends AdminName>(
  audit: AuditLog,
  name: Name,
  { identity, remoteAddress: address, clientId, isClustersOwn }: Requester,
  request: RequestOf<Name>,
  response: ResponseInputOf<Name>,
): void {
  if ((request as { readonly validateOnly?: boolean }).validateOnly) return;
  const context = { principal: identity.principal, address, clientId, request: apis[name].name };
  let failures = 0;
  for (const [what, errorCode = Errors.NONE] of attemptsOf[name](request, response)) {
    if (isDenial(errorCode) || (errorCode !== Errors.NONE && failures++ >= FAILURES_AUDITED_MAX)) continue;
    const result = errorCode === Errors.NONE ? 'NONE' : errorInfo(errorCode).name;
    audit.change({ ...context, what: isClustersOwn ? `${what}, which the cluster needs` : what, result });
  }
}

/** Shows a value only if the setting is known and not sensitive (W14). */
function settingsText({ resourceType, resourceName }: Configured, given: readonly GivenSetting[]): string {
  const [kind, settings] = configured[resourceType] ?? ['resource', {}];
  const changes = given.map(({ name, value, configOperation = 0 }) => {
    const isShown = Object.hasOwn(settings, name) && !settings[name]!.sensitive;
    const assigned = value === null ? '' : `=${isShown ? value : '(hidden)'}`;
    return `${settingOperations[configOperation] ?? configOperation} ${name}${assigned}`;
  });
  return `the settings of ${resourceName === '' ? `every ${kind}` : `${kind} ${resourceName}`}: ${changes.join(', ')}`;
}
