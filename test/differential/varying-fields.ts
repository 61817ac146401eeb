import { apis } from '@moldau/kafka-protocol';

/**
 * Everything that two brokers cannot have in common, by its field, for one API alone where that stands before it. Only
 * whether there is a value is compared. Error codes, offsets and epochs of partitions, order, null against empty and
 * throttle times never belong here.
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

/** Lists that Kafka has in the order of a hash table, by the fields that name an entry: they are compared in order of these. */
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

/** Where the two differ on purpose in every answer, by the place of the field, and why. */
export const chosenDifferences: Readonly<Record<string, string>> = {
  'apiVersions.supportedFeatures.minVersion':
    'Moldau always has eligible leader replicas, so it does not go back to levels without them',
};

/** Settings of a topic whose default is another on purpose, and why. A value that somebody has set is compared. */
export const chosenDefaults: Readonly<Record<string, string>> = {
  'max.decompressed.message.bytes':
    'Kafka unpacks a batch to 2 GiB, so a few kilobytes can take all memory of a broker',
};

/** APIs whose newest versions only the brokers of Kafka speak among themselves, by key. The table of APIs shows both ranges. */
export const servedInPart: ReadonlySet<unknown> = new Set([apis.addPartitionsToTxn.key]);

/** Sentences for people. Each broker has its own, and may have none where the other has one; null and '' still differ. */
export const wordings: readonly string[] = ['errorMessage', 'batchIndexErrorMessage', 'documentation'];

/**
 * Lists of what a broker is able to do, by the field that names an entry: only entries that both have are compared. The
 * table of APIs says what one of them lacks.
 */
export const abilities: Readonly<Record<string, string>> = {
  'apiVersions.apiKeys': 'apiKey',
  'apiVersions.supportedFeatures': 'name',
  'apiVersions.finalizedFeatures': 'name',
  'createTopics.configs': 'name',
  'describeConfigs.configs': 'name',
};
