import { type ProducerId, type Random, type Timestamp, type TopicId, ZERO_UUID } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { type BatchToEncode, encodeBatch } from '@moldau/records';

/** The inputs from which a request is built. */
export interface RequestTarget {
  /** The API version of the request. */
  readonly version: number;
  readonly topic: string;
  /** The last known topic id. The topic may have been deleted or re-created since. */
  readonly topicId: TopicId;
  readonly partition: number;
  /** The number of brokers. Their ids start at 1. */
  readonly nodes: number;
  readonly now: Timestamp;
  readonly random: Random;
}

/** These APIs change nothing, so they may be used on a topic that has other clients. */
export const readOnlyApis: ReadonlySet<ApiName> = new Set<ApiName>([
  'fetch',
  'listOffsets',
  'offsetForLeaderEpoch',
  'describeProducers',
  'describeLogDirs',
  'describeTopicPartitions',
  'describeConfigs',
]);

type RequestBuilders = { readonly [Name in ApiName]?: (target: RequestTarget) => RequestInputOf<Name> };

const TOPIC = 2;
const BROKER = 4;
const TIMEOUT_MS = 3000;
const MAX_BYTES = 100_000;
const METADATA_TOPIC = '__cluster_metadata';
const UNKNOWN_BROKER = 99;
const UNKNOWN_TRANSACTIONAL_ID = 'nobody';
const PREFERRED = 0;
const DELETE = 1;

const pick = <Item>({ random }: RequestTarget, ...items: readonly Item[]): Item => items[random.integer(items.length)]!;

/** Topic settings, most of them valid. */
const settings: readonly (readonly [name: string, value: string])[] = [
  ['retention.ms', '3000'],
  ['retention.ms', '-1'],
  ['retention.bytes', '2000'],
  ['segment.ms', '1000'],
  ['min.insync.replicas', '1'],
  ['min.insync.replicas', '2'],
  ['compression.type', 'gzip'],
  ['compression.type', 'producer'],
  ['message.timestamp.type', 'LogAppendTime'],
  ['max.message.bytes', '300'],
  ['max.message.bytes', '1000000'],
  ['cleanup.policy', 'delete'],
  ['retention.ms', 'long'],
  ['no.such.setting', '1'],
];

function setting(target: RequestTarget): { name: string; value: string } {
  const [name, value] = pick(target, ...settings); // bounded: a fixed list
  return { name, value };
}

function resource(target: RequestTarget): { resourceType: number; resourceName: string } {
  const { topic, nodes } = target;
  const broker = { resourceType: BROKER, resourceName: pick(target, '', String(nodes), String(UNKNOWN_BROKER)) };
  return pick(
    target,
    { resourceType: TOPIC, resourceName: topic },
    { resourceType: TOPIC, resourceName: topic },
    broker,
  );
}

function batch(target: RequestTarget): Buffer {
  const { random, now } = target;
  const records = Array.from({ length: 1 + random.integer(5) }, (_, i) => ({
    timestamp: (now - random.integer(5000)) as Timestamp,
    key: pick(target, null, Buffer.from(`key ${i}`)),
    value: Buffer.alloc(random.integer(300), i),
  }));
  const compression = pick(target, 'none', 'gzip', 'snappy', 'lz4', 'zstd');
  const producer = { producerId: random.integer(5) as ProducerId, producerEpoch: 0, baseSequence: random.integer(3) };
  const options = pick<Partial<BatchToEncode>>(target, {}, {}, {}, producer, { control: true });
  const whole = encodeBatch({ records, compression, ...options });
  return pick(target, whole, whole, whole, whole, whole, whole.subarray(0, random.integer(whole.length)));
}

function replicas(target: RequestTarget, count: number): number[] {
  const first = target.random.integer(target.nodes);
  return Array.from({ length: count }, (_, i) => 1 + ((first + i) % target.nodes));
}

/** Builds a request for each Kafka API. Some requests are deliberately invalid. */
export const kafkaRequests: RequestBuilders = {
  apiVersions: () => ({ clientSoftwareName: 'simulated', clientSoftwareVersion: '1.0' }),
  produce: (target) => {
    const partitionData = [{ index: target.partition, records: batch(target) }];
    const topicData = [{ name: target.topic, topicId: target.topicId, partitionData }];
    return { acks: pick(target, -1, -1, 1), timeoutMs: TIMEOUT_MS, topicData };
  },
  fetch: (target) => {
    const { topic, topicId, partition } = target;
    const position = { partition, fetchOffset: pick(target, 0, 3, 20, 1000), partitionMaxBytes: MAX_BYTES };
    const topics = [{ topic, topicId, partitions: [position] }];
    const limits = { maxWaitMs: pick(target, 0, 1000), minBytes: pick(target, 1, 10_000), maxBytes: MAX_BYTES };
    return { ...limits, isolationLevel: pick(target, 0, 1), topics, forgottenTopicsData: [] };
  },
  listOffsets: (target) => {
    const timestamp = pick(target, -1, -2, -3, -4, -5, 0, target.now - 5000, target.now);
    const partitions = [{ partitionIndex: target.partition, timestamp }];
    return { replicaId: -1, isolationLevel: pick(target, 0, 1), topics: [{ name: target.topic, partitions }] };
  },
  metadata: (target) => {
    const { version, topic, topicId } = target;
    const all = version === 0 ? [] : null;
    const byId = version < 12 ? all : [{ topicId, name: null }];
    const topics = pick<RequestInputOf<'metadata'>['topics']>(target, all, byId, [{ name: topic }], [{ name: 'a/b' }]);
    return { topics, allowAutoTopicCreation: pick(target, false, true), includeTopicAuthorizedOperations: true };
  },
  initProducerId: () => ({ transactionalId: null, transactionTimeoutMs: TIMEOUT_MS }),
  findCoordinator: (target) => ({ key: 'group', keyType: pick(target, 0, 1), coordinatorKeys: ['group'] }),
  offsetForLeaderEpoch: (target) => {
    const partitions = [{ partition: target.partition, leaderEpoch: target.random.integer(6) }];
    return { replicaId: -1, topics: [{ topic: target.topic, partitions }] };
  },
  deleteRecords: (target) => {
    const partitions = [{ partitionIndex: target.partition, offset: pick(target, -1, 1, 5, 20, 100_000) }];
    return { topics: [{ name: target.topic, partitions }], timeoutMs: TIMEOUT_MS };
  },
  describeTransactions: (target) => ({
    transactionalIds: pick(target, [], ['today', 'before'], [UNKNOWN_TRANSACTIONAL_ID]),
  }),
  listTransactions: (target) => ({
    stateFilters: pick(target, [], ['Ongoing'], ['Asleep']),
    producerIdFilters: pick(target, [], [1000]),
    durationFilter: pick(target, -1, 1000),
    transactionalIdPattern: pick(target, null, 'to.*', '('),
  }),
  // These requests name a producer that the coordinator does not know.
  addPartitionsToTxn: ({ topic, partition }) => ({
    v3AndBelowTransactionalId: UNKNOWN_TRANSACTIONAL_ID,
    v3AndBelowProducerId: 1,
    v3AndBelowProducerEpoch: 0,
    v3AndBelowTopics: [{ name: topic, partitions: [partition] }],
  }),
  addOffsetsToTxn: () => ({
    transactionalId: UNKNOWN_TRANSACTIONAL_ID,
    producerId: 1,
    producerEpoch: 0,
    groupId: 'group',
  }),
  endTxn: (target) => {
    return {
      transactionalId: UNKNOWN_TRANSACTIONAL_ID,
      producerId: 1,
      producerEpoch: 0,
      committed: pick(target, true, false),
    };
  },
  txnOffsetCommit: ({ topic, topicId, partition }) => {
    const partitions = [{ partitionIndex: partition, committedOffset: 5, committedMetadata: null }];
    const producer = { transactionalId: UNKNOWN_TRANSACTIONAL_ID, producerId: 1, producerEpoch: 0 };
    return { ...producer, groupId: 'group', topics: [{ name: topic, topicId, partitions }] };
  },
  describeProducers: ({ topic, partition }) => ({ topics: [{ name: topic, partitionIndexes: [partition] }] }),
  describeLogDirs: (target) => ({
    topics: pick(target, null, [{ topic: target.topic, partitions: [target.partition] }]),
  }),
  describeCluster: (target) => ({ includeClusterAuthorizedOperations: true, endpointType: pick(target, 1, 1, 2) }),
  describeTopicPartitions: (target) => ({
    topics: pick(target, [], [{ name: target.topic }], [{ name: target.topic }, { name: 'unknown' }]),
    responsePartitionLimit: pick(target, 2000, 1),
    cursor: pick(target, null, { topicName: target.topic, partitionIndex: target.partition }),
  }),
  describeQuorum: (target) => {
    const topicName = pick(target, METADATA_TOPIC, METADATA_TOPIC, target.topic);
    return { topics: [{ topicName, partitions: [{ partitionIndex: 0 }] }] };
  },
  listConfigResources: (target) => ({ resourceTypes: pick(target, [], [TOPIC], [BROKER], [TOPIC, BROKER]) }),
  describeConfigs: (target) => ({
    resources: [{ ...resource(target), configurationKeys: pick(target, null, [setting(target).name]) }],
    includeSynonyms: true,
    includeDocumentation: true,
  }),
  alterConfigs: (target) => ({
    resources: [{ resourceType: TOPIC, resourceName: target.topic, configs: [setting(target)] }],
    validateOnly: pick(target, false, true),
  }),
  incrementalAlterConfigs: (target) => {
    const change = { ...setting(target), configOperation: pick(target, 0, 0, DELETE, 2, 3) };
    const configs = [change, ...pick(target, [], [{ name: 'cleanup.policy', value: 'delete', configOperation: 2 }])];
    const resources = [{ resourceType: TOPIC, resourceName: target.topic, configs }];
    return { resources, validateOnly: pick(target, false, true) };
  },
  createTopics: (target) => {
    const counted = { numPartitions: pick(target, -1, 1, 2, 0), replicationFactor: pick(target, -1, 1, 2, 3, 9) };
    const brokers = { partitionIndex: 0, brokerIds: replicas(target, pick(target, 1, 2, 3)) };
    const placed = { numPartitions: -1, replicationFactor: -1, assignments: [brokers] };
    const configs = pick(target, [], [setting(target)]);
    const topic = { name: target.topic, assignments: [], configs, ...pick(target, counted, placed) };
    return { topics: [topic], timeoutMs: TIMEOUT_MS, validateOnly: pick(target, false, false, true) };
  },
  deleteTopics: (target) => {
    const { topic, topicId } = target;
    const unknown = { name: 'unknown', topicId: ZERO_UUID };
    const topics = [
      pick(target, unknown, unknown, unknown, { name: topic, topicId: ZERO_UUID }, { name: null, topicId }),
    ];
    return { topics, topicNames: ['unknown'], timeoutMs: TIMEOUT_MS };
  },
  createPartitions: (target) => {
    const assignments = pick(target, null, null, [{ brokerIds: replicas(target, 3) }]);
    const topics = [{ name: target.topic, count: pick(target, 1, 2, 3, 4), assignments }];
    return { topics, timeoutMs: TIMEOUT_MS, validateOnly: false };
  },
  electLeaders: (target) => {
    const one = [{ topic: target.topic, partitions: [target.partition] }];
    return { electionType: PREFERRED, topicPartitions: pick(target, null, one), timeoutMs: TIMEOUT_MS };
  },
  alterPartitionReassignments: (target) => {
    const targetReplicas = pick(target, null, replicas(target, 1), replicas(target, 2), replicas(target, 3));
    const partitions = [{ partitionIndex: target.partition, replicas: targetReplicas }];
    return { topics: [{ name: target.topic, partitions }], timeoutMs: TIMEOUT_MS };
  },
  listPartitionReassignments: (target) => {
    const one = [{ name: target.topic, partitionIndexes: [target.partition] }];
    return { topics: pick(target, null, one), timeoutMs: TIMEOUT_MS };
  },
  updateFeatures: (target) => {
    const feature = pick(target, 'metadata.version', 'no.such.feature');
    return { featureUpdates: [{ feature, maxVersionLevel: pick(target, 1, 999) }], validateOnly: true };
  },
  unregisterBroker: () => ({ brokerId: UNKNOWN_BROKER }),
};
