import { apis } from '@moldau/kafka-protocol';

/**
 * The fields whose values cannot be equal in two clusters. A key with an API prefix applies only to that API. For these
 * fields, only the presence of a value is compared. Never add error codes, partition offsets or epochs, or throttle
 * times. Order and the difference between null and empty must also stay compared.
 */
export const varyingFields: Readonly<Record<string, string>> = {
  clusterId: 'id',
  topicId: 'id',
  producerId: 'id',
  sessionId: 'id',
  memberId: 'id',
  'joinGroup.leader': 'id',
  replicaDirectoryId: 'id',
  controllerId: 'Kafka returns a random broker, and Moldau the active controller',
  port: 'port',
  logDir: 'path',
  logAppendTimeMs: 'time',
  transactionStartTimeMs: 'time',
  lastFetchTimestamp: 'time',
  lastCaughtUpTimestamp: 'time',
  memberEpoch: 'each system counts group epochs in its own way',
  groupEpoch: 'each system counts group epochs in its own way',
  assignmentEpoch: 'each system counts group epochs in its own way',
  usableBytes: 'both write to the same disk',
  'apiVersions.finalizedFeaturesEpoch': 'the end of the metadata log, which keeps growing',
  'describeQuorum.highWatermark': 'the end of the metadata log, which keeps growing',
  'describeQuorum.logEndOffset': 'the end of the metadata log, which keeps growing',
};

/** The lists that Kafka returns in hash order. Both lists are sorted by the given fields before the comparison. */
export const hashOrdered: Readonly<Record<string, readonly string[]>> = {
  'apiVersions.supportedFeatures': ['name'],
  'apiVersions.finalizedFeatures': ['name'],
  'metadata.brokers': ['nodeId'],
  'describeCluster.brokers': ['brokerId'],
  'listGroups.groups': ['groupId'],
  'listConfigResources.configResources': ['resourceType', 'resourceName'],
  'describeShareGroupOffsets.partitions': ['partitionIndex'],
  'describeAcls.resources': ['resourceType', 'resourceName', 'patternType'],
  'describeAcls.acls': ['principal', 'host', 'operation', 'permissionType'],
  'deleteAcls.matchingAcls': ['resourceType', 'resourceName', 'patternType', 'principal', 'host', 'operation'],
  'describeClientQuotas.entries': ['entity'],
  'describeClientQuotas.entity': ['entityType'],
  'describeClientQuotas.values': ['key'],
  'alterClientQuotas.entity': ['entityType'],
  'describeUserScramCredentials.results': ['user'],
  'describeUserScramCredentials.credentialInfos': ['mechanism'],
  'alterUserScramCredentials.results': ['user'],
};

/** The fields that differ on purpose in every response, by path, with the reason. */
export const intendedDifferences: Readonly<Record<string, string>> = {
  'apiVersions.supportedFeatures.minVersion':
    'Moldau always has eligible leader replicas, so it supports no feature level without them',
};

/** The topic settings whose default differs on purpose, with the reason. An explicitly set value is still compared. */
export const intendedDefaults: Readonly<Record<string, string>> = {
  'max.decompressed.message.bytes':
    'Kafka decompresses a batch to as much as 2 GiB, so a few kilobytes can exhaust the memory of a broker',
};

/** The keys of the APIs whose newest versions Kafka uses only between brokers. The API table shows both ranges. */
export const servedInPart: ReadonlySet<unknown> = new Set([apis.addPartitionsToTxn.key]);

/** Fields with text for people. The text may differ or be absent, but null and '' still count as different. */
export const textFields: readonly string[] = [
  'errorMessage',
  'acknowledgeErrorMessage',
  'batchIndexErrorMessage',
  'documentation',
];

/**
 * Lists of a broker's capabilities, with the field that identifies an entry. Only the entries that both brokers have
 * are compared. The API table shows which APIs a broker lacks.
 */
export const capabilities: Readonly<Record<string, string>> = {
  'apiVersions.apiKeys': 'apiKey',
  'apiVersions.supportedFeatures': 'name',
  'apiVersions.finalizedFeatures': 'name',
  'createTopics.configs': 'name',
  'describeConfigs.configs': 'name',
};
