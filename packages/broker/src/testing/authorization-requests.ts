import { type TopicId, type Uuid, ZERO_UUID } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { batchOf } from './requests.ts';

/** The resources that a request names. They need not exist. */
export interface Resources {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly group: string;
  readonly transactionalId: string;
}

type RequestBuilders = { readonly [Name in ApiName]?: (resources: Resources, version: number) => RequestInputOf<Name> };

const UNKNOWN_MEMBER = { memberId: 'stranger', generationId: 7 };
const PRODUCER = { producerId: 2_000_000, producerEpoch: 0 };
const timeoutMs = 5000;
const UNKNOWN_VOTER = { clusterId: null, voterId: 99, voterDirectoryId: 'AAAAAAAAAAAAAAAAAAAAYw' as Uuid };
const NO_ENTRY = { resourceTypeFilter: 2, resourceNameFilter: 'none', principalFilter: null, hostFilter: null };
const ANY = { patternTypeFilter: 1, operation: 1, permissionType: 1 };

const byNameOrId = ({ topic: name, topicId }: Resources) => ({ name, topicId });
const offsets = (resources: Resources) => [
  { ...byNameOrId(resources), partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] },
];
const shareSession = ({ group: groupId, topicId }: Resources) => ({
  groupId,
  memberId: UNKNOWN_MEMBER.memberId,
  shareSessionEpoch: 7,
  topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }],
});
const configured = <Config>({ topic, group }: Resources, ofTopic: Config[], ofGroup: Config[]) => [
  { resourceType: 2, resourceName: topic, configs: ofTopic },
  { resourceType: 32, resourceName: group, configs: ofGroup },
];

/**
 * A request for each API that needs a permission. When allowed, it changes little or nothing, so it can be repeated for
 * the next user. Only DeleteTopics deletes something.
 */
export const authorizationRequests: RequestBuilders = {
  produce: (resources) => ({
    acks: 1,
    timeoutMs,
    topicData: [{ ...byNameOrId(resources), partitionData: [{ index: 0, records: batchOf(['a']) }] }],
  }),
  fetch: ({ topic, topicId }) => ({
    maxWaitMs: 0,
    minBytes: 0,
    topics: [{ topic, topicId, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100 }] }],
    forgottenTopicsData: [],
  }),
  listOffsets: ({ topic }) => ({
    replicaId: -1,
    topics: [{ name: topic, partitions: [{ partitionIndex: 0, timestamp: -2 }] }],
  }),
  metadata: ({ topic }, version) => ({
    topics: [{ name: topic }],
    allowAutoTopicCreation: version < 4,
    includeTopicAuthorizedOperations: version >= 8,
    includeClusterAuthorizedOperations: version >= 8 && version <= 10,
  }),
  describeTopicPartitions: ({ topic }) => ({ topics: [{ name: topic }] }),
  offsetForLeaderEpoch: ({ topic }) => ({ topics: [{ topic, partitions: [{ partition: 0, leaderEpoch: -1 }] }] }),
  deleteRecords: ({ topic }) => ({
    timeoutMs,
    topics: [{ name: topic, partitions: [{ partitionIndex: 0, offset: 0 }] }],
  }),
  describeProducers: ({ topic }) => ({ topics: [{ name: topic, partitionIndexes: [0] }] }),

  findCoordinator: ({ group }, version) => (version < 4 ? { key: group } : { coordinatorKeys: [group] }),
  joinGroup: ({ group: groupId }) => ({
    groupId,
    memberId: UNKNOWN_MEMBER.memberId,
    sessionTimeoutMs: 30_000,
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: Buffer.alloc(0) }],
  }),
  heartbeat: ({ group: groupId }) => ({ groupId, ...UNKNOWN_MEMBER }),
  syncGroup: ({ group: groupId }) => ({
    groupId,
    ...UNKNOWN_MEMBER,
    protocolType: 'consumer',
    protocolName: 'range',
    assignments: [],
  }),
  leaveGroup: ({ group: groupId }, version) => ({
    groupId,
    ...(version < 3 ? UNKNOWN_MEMBER : { members: [UNKNOWN_MEMBER] }),
  }),
  consumerGroupHeartbeat: ({ group: groupId, topic }) => ({
    groupId,
    memberId: UNKNOWN_MEMBER.memberId,
    memberEpoch: 7,
    subscribedTopicNames: [topic],
  }),
  describeGroups: ({ group }, version) => ({ groups: [group], includeAuthorizedOperations: version >= 3 }),
  consumerGroupDescribe: ({ group }) => ({ groupIds: [group], includeAuthorizedOperations: true }),
  deleteGroups: ({ group }) => ({ groupsNames: [group] }),
  offsetCommit: (resources) => ({
    groupId: resources.group,
    generationIdOrMemberEpoch: 7,
    ...UNKNOWN_MEMBER,
    topics: offsets(resources),
  }),
  offsetFetch(resources, version) {
    const group = { groupId: resources.group, topics: [{ ...byNameOrId(resources), partitionIndexes: [0] }] };
    return version < 8 ? group : { groups: [group] };
  },
  offsetDelete: ({ group: groupId, topic }) => ({
    groupId,
    topics: [{ name: topic, partitions: [{ partitionIndex: 0 }] }],
  }),

  shareGroupHeartbeat: ({ group: groupId, topic }) => ({
    groupId,
    memberId: UNKNOWN_MEMBER.memberId,
    memberEpoch: 7,
    subscribedTopicNames: [topic],
  }),
  shareGroupDescribe: ({ group }) => ({ groupIds: [group], includeAuthorizedOperations: true }),
  shareFetch: (resources) => ({
    ...shareSession(resources),
    maxWaitMs: 0,
    minBytes: 0,
    maxRecords: 1,
    batchSize: 1,
    forgottenTopicsData: [],
  }),
  shareAcknowledge: shareSession,
  describeShareGroupOffsets: ({ group: groupId, topic }) => ({
    groups: [{ groupId, topics: [{ topicName: topic, partitions: [0] }] }],
  }),
  alterShareGroupOffsets: ({ group: groupId, topic }) => ({
    groupId,
    topics: [{ topicName: topic, partitions: [{ partitionIndex: 9, startOffset: 0 }] }],
  }),
  deleteShareGroupOffsets: ({ group: groupId, topic }) => ({ groupId, topics: [{ topicName: topic }] }),

  initProducerId: ({ transactionalId }) => ({ transactionalId, transactionTimeoutMs: 2 ** 31 - 1 }),
  addPartitionsToTxn: ({ transactionalId, topic }) => ({
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: PRODUCER.producerId,
    v3AndBelowProducerEpoch: 0,
    v3AndBelowTopics: [{ name: topic, partitions: [0] }],
  }),
  addOffsetsToTxn: ({ transactionalId, group: groupId }) => ({ transactionalId, groupId, ...PRODUCER }),
  endTxn: ({ transactionalId }) => ({ transactionalId, ...PRODUCER, committed: false }),
  txnOffsetCommit: (resources) => ({ ...resources, groupId: resources.group, ...PRODUCER, topics: offsets(resources) }),
  writeTxnMarkers: ({ topic }) => ({
    markers: [
      { ...PRODUCER, transactionResult: false, coordinatorEpoch: 0, topics: [{ name: topic, partitionIndexes: [9] }] },
    ],
  }),
  describeTransactions: ({ transactionalId }) => ({ transactionalIds: [transactionalId] }),

  createTopics: ({ topic }) => ({
    topics: [{ name: topic, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }],
    validateOnly: true,
  }),
  deleteTopics: ({ topic }, version) => ({
    timeoutMs,
    ...(version < 6 ? { topicNames: [topic] } : { topics: [{ name: topic, topicId: ZERO_UUID }] }),
  }),
  createPartitions: ({ topic }) => ({
    timeoutMs,
    validateOnly: true,
    topics: [{ name: topic, count: 9, assignments: null }],
  }),
  describeConfigs: (resources) => ({
    resources: configured(resources, [], []).map((resource) => ({ ...resource, configurationKeys: ['none'] })),
  }),
  alterConfigs: (resources) => ({ resources: configured<never>(resources, [], []), validateOnly: true }),
  incrementalAlterConfigs: (resources) => ({
    resources: configured(
      resources,
      [{ name: 'retention.ms', configOperation: 0, value: '1' }],
      [{ name: 'consumer.session.timeout.ms', configOperation: 0, value: '50000' }],
    ),
    validateOnly: true,
  }),
  electLeaders: ({ topic }) => ({ topicPartitions: [{ topic, partitions: [0] }] }),
  alterPartitionReassignments: ({ topic }) => ({ topics: [{ name: topic, partitions: [{ partitionIndex: 0 }] }] }),
  listPartitionReassignments: () => ({}),
  listConfigResources: () => ({}),
  describeLogDirs: () => ({ topics: [] }),
  alterReplicaLogDirs: ({ topic }) => ({ dirs: [{ path: '/data', topics: [{ name: topic, partitions: [0] }] }] }),
  describeQuorum: () => ({ topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] }),
  updateFeatures: () => ({ featureUpdates: [] }),
  unregisterBroker: () => ({ brokerId: 99 }),
  addRaftVoter: () => ({ ...UNKNOWN_VOTER, timeoutMs: 0, listeners: [] }),
  removeRaftVoter: () => UNKNOWN_VOTER,
  unregisterController: () => ({ controllerId: 99 }),

  describeAcls: () => ({ ...NO_ENTRY, ...ANY }),
  deleteAcls: () => ({ filters: [{ ...NO_ENTRY, ...ANY }] }),
  createAcls: () => ({
    creations: [
      { resourceType: 2, resourceName: 'other', principal: 'User:other', host: '*', operation: 3, permissionType: 3 },
    ],
  }),
  describeClientQuotas: () => ({ components: [], strict: false }),
  alterClientQuotas: () => ({
    entries: [
      {
        entity: [{ entityType: 'user', entityName: 'other' }],
        ops: [{ key: 'producer_byte_rate', value: 1, remove: false }],
      },
    ],
    validateOnly: true,
  }),
  describeUserScramCredentials: () => ({ users: [{ name: 'other' }] }),
  alterUserScramCredentials: () => ({ deletions: [{ name: 'other', mechanism: 1 }], upsertions: [] }),
};
