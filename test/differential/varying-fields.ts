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
  controllerId: 'Kafka names any broker, Moldau the active controller',
  port: 'port',
  logDir: 'place on the disk',
  logAppendTimeMs: 'time',
  transactionStartTimeMs: 'time',
  lastFetchTimestamp: 'time',
  lastCaughtUpTimestamp: 'time',
  memberEpoch: 'each counts the epochs of a group in its own way',
  groupEpoch: 'each counts the epochs of a group in its own way',
  assignmentEpoch: 'each counts the epochs of a group in its own way',
  usableBytes: 'both write to the same disk',
  'apiVersions.finalizedFeaturesEpoch': 'grows with time: the end of the metadata log',
  'describeQuorum.highWatermark': 'grows with time: the end of the metadata log',
  'describeQuorum.logEndOffset': 'grows with time: the end of the metadata log',
};

/** The lists that Kafka returns in hash order. Both lists are sorted by the given fields before the comparison. */
export const hashed: Readonly<Record<string, readonly string[]>> = {
  'apiVersions.supportedFeatures': ['name'],
  'apiVersions.finalizedFeatures': ['name'],
  'metadata.brokers': ['nodeId'],
  'describeCluster.brokers': ['brokerId'],
  'listGroups.groups': ['groupId'],
  'listConfigResources.configResources': ['resourceType', 'resourceName'],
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
export const chosenDifferences: Readonly<Record<string, string>> = {
  'apiVersions.supportedFeatures.minVersion':
    'Moldau always has eligible leader replicas, so it does not go back to levels without them',
};

/** The topic settings whose default differs on purpose, with the reason. An explicitly set value is still compared. */
export const chosenDefaults: Readonly<Record<string, string>> = {
  'max.decompressed.message.bytes':
    'Kafka unpacks a batch to 2 GiB, so a few kilobytes can take all memory of a broker',
};

/** The keys of the APIs whose newest versions Kafka uses only between brokers. The API table shows both ranges. */
export const servedInPart: ReadonlySet<unknown> = new Set([apis.addPartitionsToTxn.key]);

/** Fields with text for people. The text may differ or be absent, but null and '' still count as different. */
export const wordings: readonly string[] = ['errorMessage', 'batchIndexErrorMessage', 'documentation'];

/**
 * Lists of a broker's capabilities, with the field that identifies an entry. Only the entries that both brokers have
 * are compared. The API table shows which APIs a broker lacks.
 */
export const abilities: Readonly<Record<string, string>> = {
  'apiVersions.apiKeys': 'apiKey',
  'apiVersions.supportedFeatures': 'name',
  'apiVersions.finalizedFeatures': 'name',
  'createTopics.configs': 'name',
  'describeConfigs.configs': 'name',
};
