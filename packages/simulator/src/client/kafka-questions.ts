import { type ProducerId, type Random, type Timestamp, type TopicId, ZERO_UUID } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { type BatchToEncode, encodeBatch } from '@moldau/records';

/** What a question is about. */
export interface Subject {
  /** Of the request. */
  readonly version: number;
  readonly topic: string;
  /** As last heard; the topic may be gone, and its name have another. */
  readonly topicId: TopicId;
  readonly partition: number;
  /** Brokers have the numbers from 1 to this one. */
  readonly nodes: number;
  readonly now: Timestamp;
  readonly random: Random;
}

/** These change nothing, so that a topic with other users can bear them. */
export const harmless: ReadonlySet<ApiName> = new Set<ApiName>([
  'fetch',
  'listOffsets',
  'offsetForLeaderEpoch',
  'describeProducers',
  'describeLogDirs',
  'describeTopicPartitions',
  'describeConfigs',
]);

type Questions = { readonly [Name in ApiName]?: (subject: Subject) => RequestInputOf<Name> };

const TOPIC = 2;
const BROKER = 4;
const TIMEOUT_MS = 3000;
const MAX_BYTES = 100_000;
const METADATA_TOPIC = '__cluster_metadata';
const UNKNOWN_BROKER = 99;
const PREFERRED = 0;
const DELETE = 1;

const pick = <Item>({ random }: Subject, ...items: readonly Item[]): Item => items[random.integer(items.length)]!;

/** Names and values that fit each other often enough. */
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

function setting(subject: Subject): { name: string; value: string } {
  const [name, value] = pick(subject, ...settings); // bounded: a fixed list
  return { name, value };
}

function resource(subject: Subject): { resourceType: number; resourceName: string } {
  const { topic, nodes } = subject;
  const broker = { resourceType: BROKER, resourceName: pick(subject, '', String(nodes), String(UNKNOWN_BROKER)) };
  return pick(
    subject,
    { resourceType: TOPIC, resourceName: topic },
    { resourceType: TOPIC, resourceName: topic },
    broker,
  );
}

function batch(subject: Subject): Buffer {
  const { random, now } = subject;
  const records = Array.from({ length: 1 + random.integer(5) }, (_, i) => ({
    timestamp: (now - random.integer(5000)) as Timestamp,
    key: pick(subject, null, Buffer.from(`key ${i}`)),
    value: Buffer.alloc(random.integer(300), i),
  }));
  const compression = pick(subject, 'none', 'gzip', 'snappy', 'lz4', 'zstd');
  const producer = { producerId: random.integer(5) as ProducerId, producerEpoch: 0, baseSequence: random.integer(3) };
  const options = pick<Partial<BatchToEncode>>(subject, {}, {}, {}, producer, { control: true });
  const whole = encodeBatch({ records, compression, ...options });
  return pick(subject, whole, whole, whole, whole, whole, whole.subarray(0, random.integer(whole.length)));
}

function replicas(subject: Subject, count: number): number[] {
  const first = subject.random.integer(subject.nodes);
  return Array.from({ length: count }, (_, i) => 1 + ((first + i) % subject.nodes));
}

/** What clients of Kafka's protocol ask, each request now and then with a mistake in it. */
export const kafkaQuestions: Questions = {
  apiVersions: () => ({ clientSoftwareName: 'simulated', clientSoftwareVersion: '1.0' }),
  produce: (subject) => {
    const partitionData = [{ index: subject.partition, records: batch(subject) }];
    const topicData = [{ name: subject.topic, topicId: subject.topicId, partitionData }];
    return { acks: pick(subject, -1, -1, 1), timeoutMs: TIMEOUT_MS, topicData };
  },
  fetch: (subject) => {
    const { topic, topicId, partition } = subject;
    const place = { partition, fetchOffset: pick(subject, 0, 3, 20, 1000), partitionMaxBytes: MAX_BYTES };
    const topics = [{ topic, topicId, partitions: [place] }];
    const limits = { maxWaitMs: pick(subject, 0, 1000), minBytes: pick(subject, 1, 10_000), maxBytes: MAX_BYTES };
    return { ...limits, isolationLevel: pick(subject, 0, 1), topics, forgottenTopicsData: [] };
  },
  listOffsets: (subject) => {
    const timestamp = pick(subject, -1, -2, -3, -4, -5, 0, subject.now - 5000, subject.now);
    const partitions = [{ partitionIndex: subject.partition, timestamp }];
    return { replicaId: -1, isolationLevel: pick(subject, 0, 1), topics: [{ name: subject.topic, partitions }] };
  },
  metadata: (subject) => {
    const { version, topic, topicId } = subject;
    const all = version === 0 ? [] : null;
    const byId = version < 12 ? all : [{ topicId, name: null }];
    const topics = pick<RequestInputOf<'metadata'>['topics']>(subject, all, byId, [{ name: topic }], [{ name: 'a/b' }]);
    return { topics, allowAutoTopicCreation: pick(subject, false, true), includeTopicAuthorizedOperations: true };
  },
  initProducerId: () => ({ transactionalId: null, transactionTimeoutMs: TIMEOUT_MS }),
  findCoordinator: (subject) => ({ key: 'group', keyType: pick(subject, 0, 1), coordinatorKeys: ['group'] }),
  offsetForLeaderEpoch: (subject) => {
    const partitions = [{ partition: subject.partition, leaderEpoch: subject.random.integer(6) }];
    return { replicaId: -1, topics: [{ topic: subject.topic, partitions }] };
  },
  deleteRecords: (subject) => {
    const partitions = [{ partitionIndex: subject.partition, offset: pick(subject, -1, 1, 5, 20, 100_000) }];
    return { topics: [{ name: subject.topic, partitions }], timeoutMs: TIMEOUT_MS };
  },
  describeTransactions: (subject) => ({ transactionalIds: pick(subject, [], ['today', 'before'], ['nobody']) }),
  listTransactions: (subject) => ({
    stateFilters: pick(subject, [], ['Ongoing'], ['Asleep']),
    producerIdFilters: pick(subject, [], [1000]),
    durationFilter: pick(subject, -1, 1000),
    transactionalIdPattern: pick(subject, null, 'to.*', '('),
  }),
  // Of a producer that the coordinator does not know.
  addPartitionsToTxn: ({ topic, partition }) => ({
    v3AndBelowTransactionalId: 'nobody',
    v3AndBelowProducerId: 1,
    v3AndBelowProducerEpoch: 0,
    v3AndBelowTopics: [{ name: topic, partitions: [partition] }],
  }),
  addOffsetsToTxn: () => ({ transactionalId: 'nobody', producerId: 1, producerEpoch: 0, groupId: 'group' }),
  endTxn: (subject) => {
    return { transactionalId: 'nobody', producerId: 1, producerEpoch: 0, committed: pick(subject, true, false) };
  },
  txnOffsetCommit: ({ topic, topicId, partition }) => {
    const partitions = [{ partitionIndex: partition, committedOffset: 5, committedMetadata: null }];
    const producer = { transactionalId: 'nobody', producerId: 1, producerEpoch: 0 };
    return { ...producer, groupId: 'group', topics: [{ name: topic, topicId, partitions }] };
  },
  describeProducers: ({ topic, partition }) => ({ topics: [{ name: topic, partitionIndexes: [partition] }] }),
  describeLogDirs: (subject) => ({
    topics: pick(subject, null, [{ topic: subject.topic, partitions: [subject.partition] }]),
  }),
  describeCluster: (subject) => ({ includeClusterAuthorizedOperations: true, endpointType: pick(subject, 1, 1, 2) }),
  describeTopicPartitions: (subject) => ({
    topics: pick(subject, [], [{ name: subject.topic }], [{ name: subject.topic }, { name: 'unknown' }]),
    responsePartitionLimit: pick(subject, 2000, 1),
    cursor: pick(subject, null, { topicName: subject.topic, partitionIndex: subject.partition }),
  }),
  describeQuorum: (subject) => {
    const topicName = pick(subject, METADATA_TOPIC, METADATA_TOPIC, subject.topic);
    return { topics: [{ topicName, partitions: [{ partitionIndex: 0 }] }] };
  },
  listConfigResources: (subject) => ({ resourceTypes: pick(subject, [], [TOPIC], [BROKER], [TOPIC, BROKER]) }),
  describeConfigs: (subject) => ({
    resources: [{ ...resource(subject), configurationKeys: pick(subject, null, [setting(subject).name]) }],
    includeSynonyms: true,
    includeDocumentation: true,
  }),
  alterConfigs: (subject) => ({
    resources: [{ resourceType: TOPIC, resourceName: subject.topic, configs: [setting(subject)] }],
    validateOnly: pick(subject, false, true),
  }),
  incrementalAlterConfigs: (subject) => {
    const change = { ...setting(subject), configOperation: pick(subject, 0, 0, DELETE, 2, 3) };
    const configs = [change, ...pick(subject, [], [{ name: 'cleanup.policy', value: 'delete', configOperation: 2 }])];
    const resources = [{ resourceType: TOPIC, resourceName: subject.topic, configs }];
    return { resources, validateOnly: pick(subject, false, true) };
  },
  createTopics: (subject) => {
    const counted = { numPartitions: pick(subject, -1, 1, 2, 0), replicationFactor: pick(subject, -1, 1, 2, 3, 9) };
    const brokers = { partitionIndex: 0, brokerIds: replicas(subject, pick(subject, 1, 2, 3)) };
    const placed = { numPartitions: -1, replicationFactor: -1, assignments: [brokers] };
    const configs = pick(subject, [], [setting(subject)]);
    const topic = { name: subject.topic, assignments: [], configs, ...pick(subject, counted, placed) };
    return { topics: [topic], timeoutMs: TIMEOUT_MS, validateOnly: pick(subject, false, false, true) };
  },
  deleteTopics: (subject) => {
    const { topic, topicId } = subject;
    const unknown = { name: 'unknown', topicId: ZERO_UUID };
    const topics = [
      pick(subject, unknown, unknown, unknown, { name: topic, topicId: ZERO_UUID }, { name: null, topicId }),
    ];
    return { topics, topicNames: ['unknown'], timeoutMs: TIMEOUT_MS };
  },
  createPartitions: (subject) => {
    const assignments = pick(subject, null, null, [{ brokerIds: replicas(subject, 3) }]);
    const topics = [{ name: subject.topic, count: pick(subject, 1, 2, 3, 4), assignments }];
    return { topics, timeoutMs: TIMEOUT_MS, validateOnly: false };
  },
  electLeaders: (subject) => {
    const one = [{ topic: subject.topic, partitions: [subject.partition] }];
    return { electionType: PREFERRED, topicPartitions: pick(subject, null, one), timeoutMs: TIMEOUT_MS };
  },
  alterPartitionReassignments: (subject) => {
    const wanted = pick(subject, null, replicas(subject, 1), replicas(subject, 2), replicas(subject, 3));
    const partitions = [{ partitionIndex: subject.partition, replicas: wanted }];
    return { topics: [{ name: subject.topic, partitions }], timeoutMs: TIMEOUT_MS };
  },
  listPartitionReassignments: (subject) => {
    const one = [{ name: subject.topic, partitionIndexes: [subject.partition] }];
    return { topics: pick(subject, null, one), timeoutMs: TIMEOUT_MS };
  },
  updateFeatures: (subject) => {
    const feature = pick(subject, 'metadata.version', 'no.such.feature');
    return { featureUpdates: [{ feature, maxVersionLevel: pick(subject, 1, 999) }], validateOnly: true };
  },
  unregisterBroker: () => ({ brokerId: UNKNOWN_BROKER }),
};
