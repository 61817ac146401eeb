// What clients, lag exporters and consoles send again and again, apart from Produce and Fetch.

import type { ProducerId } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import type { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { commitOf, type FilledTopic, type Member, produce, type RequestCluster } from './request-cluster.ts';
import { EncodedRequest, type RequestLoad, reconnecting, repeated, repeatedByEach } from './request-load.ts';

/** Prepares a load right before its run. The broker's CPU time for that does not count. */
type RequestKind = (cluster: RequestCluster) => RequestLoad | Promise<RequestLoad>;

const LATEST = -1;
const EARLIEST = -2;
const CONSUMER = -1;
const SOFTWARE = { clientSoftwareName: 'bench', clientSoftwareVersion: '1.0' } as const;
const IDEMPOTENT = { transactionalId: null, transactionTimeoutMs: 60_000 } as const;

/** By the name of their metric. */
export const REQUEST_KINDS: Readonly<Record<string, RequestKind>> = {
  ApiVersions: () => repeated('apiVersions', SOFTWARE, ({ apiKeys }) => apiKeys.length > 0),
  'Metadata, one topic': ({ topics }) => repeated('metadata', metadataOf(topics[0]!), hasAll(topics.slice(0, 1))),
  'Metadata, all topics': ({ topics }) => repeated('metadata', { topics: null }, hasAll(topics)),
  DescribeCluster: () =>
    repeated('describeCluster', { includeClusterAuthorizedOperations: false }, ({ brokers }) => brokers.length > 0),
  'DescribeTopicPartitions, all topics': ({ topics }) =>
    repeated('describeTopicPartitions', { topics: topics.map(({ name }) => ({ name })) }, hasAll(topics)),
  'DescribeConfigs, one topic': ({ topics }) => describeConfigs(ResourceType.TOPIC, [topics[0]!.name]),
  'DescribeConfigs, all topics': ({ topics }) =>
    describeConfigs(
      ResourceType.TOPIC,
      topics.map(({ name }) => name),
    ),
  'DescribeConfigs, the broker': () => describeConfigs(ResourceType.BROKER, ['1']),
  DescribeLogDirs: ({ topics }) =>
    repeated('describeLogDirs', { topics: null }, ({ results }) => hasAll(topics)(results[0]!)),
  DescribeQuorum: () =>
    repeated('describeQuorum', { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] }),
  ListPartitionReassignments: () => repeated('listPartitionReassignments', {}),
  'ListOffsets, ends of one topic': ({ topics }) => listOffsets(topics.slice(0, 1), LATEST),
  'ListOffsets, all ends': ({ topics }) => listOffsets(topics, LATEST),
  'ListOffsets, all starts': ({ topics }) => listOffsets(topics, EARLIEST),
  'OffsetForLeaderEpoch, one topic': ({ topics: [topic] }) => {
    const partitions = topic!.indexes.map((partition) => ({ partition, currentLeaderEpoch: 0, leaderEpoch: 0 }));
    const request = { replicaId: CONSUMER, topics: [{ topic: topic!.name, partitions }] };
    return repeated('offsetForLeaderEpoch', request, hasAll([topic!]));
  },
  'DescribeProducers, one topic': ({ topics: [topic] }) =>
    repeated(
      'describeProducers',
      { topics: [{ name: topic!.name, partitionIndexes: topic!.indexes }] },
      hasAll([topic!]),
    ),
  FindCoordinator: ({ classic }) => repeated('findCoordinator', { coordinatorKeys: [classic[0]!.groupId] }),
  Heartbeat: ({ classic }) =>
    repeatedByEach('heartbeat', (client) => ({ ...classic[client]!, generationId: classic[client]!.epoch })),
  ConsumerGroupHeartbeat: async (cluster) => {
    const members = await cluster.joinConsumers();
    return repeatedByEach('consumerGroupHeartbeat', (client) => ({
      ...members[client]!,
      memberEpoch: members[client]!.epoch,
    }));
  },
  'OffsetCommit, one topic': ({ classic }) =>
    repeatedByEach('offsetCommit', (client) => commitOf(classic[client]!), hasAll([classic[0]!.topic])),
  'OffsetFetch, one group': ({ classic }) =>
    offsetFetch(classic.slice(0, 1), ({ topicId, indexes }) => [{ topicId, partitionIndexes: indexes }]),
  'OffsetFetch, all groups': async (cluster) =>
    offsetFetch([...cluster.classic, ...(await cluster.joinConsumers())], () => null),
  ListGroups: ({ topics }) => repeated('listGroups', {}, ({ groups }) => groups.length === topics.length),
  'DescribeGroups, all classic groups': ({ classic }) =>
    repeated('describeGroups', { groups: classic.map(({ groupId }) => groupId) }, areStable(classic)),
  'ConsumerGroupDescribe, all other groups': async (cluster) => {
    const members = await cluster.joinConsumers();
    const request = { groupIds: members.map(({ groupId }) => groupId), includeAuthorizedOperations: false };
    return repeated('consumerGroupDescribe', request, areStable(members));
  },
  InitProducerId: () => repeated('initProducerId', IDEMPOTENT),
  ListTransactions: ({ topics }) =>
    repeated(
      'listTransactions',
      { stateFilters: [], producerIdFilters: [] },
      ({ transactionStates }) => transactionStates.length === topics.length,
    ),
  'Connect and close': () => reconnecting(async () => {}),
  'Connect, produce one record and close': ({ topics }) => reconnecting(producingOnce(topics.at(-1)!)),
};

function metadataOf({ name }: FilledTopic) {
  return { topics: [{ name }], allowAutoTopicCreation: true };
}

function describeConfigs(resourceType: number, names: readonly string[]): RequestLoad {
  const resources = names.map((resourceName) => ({ resourceType, resourceName, configurationKeys: null }));
  return repeated(
    'describeConfigs',
    { resources },
    ({ results }) => results.filter(({ configs }) => configs.length > 0).length === names.length,
  );
}

function listOffsets(topics: readonly FilledTopic[], timestamp: number): RequestLoad {
  const requested = topics.map(({ name, indexes }) => ({
    name,
    partitions: indexes.map((partitionIndex) => ({ partitionIndex, timestamp })),
  }));
  return repeated('listOffsets', { replicaId: CONSUMER, topics: requested, timeoutMs: 30_000 }, hasAll(topics));
}

function offsetFetch(
  members: readonly Member[],
  topicsOf: (topic: FilledTopic) => { topicId: FilledTopic['topicId']; partitionIndexes: readonly number[] }[] | null,
): RequestLoad {
  const request = { groups: members.map(({ groupId, topic }) => ({ groupId, topics: topicsOf(topic) })) };
  return repeated('offsetFetch', request, ({ groups }) => {
    const partitions = groups.flatMap(({ topics }) => topics).flatMap((topic) => topic.partitions);
    const committed = partitions.filter(({ committedOffset }) => committedOffset > 0);
    return committed.length === members.length * members[0]!.topic.indexes.length;
  });
}

/** What an idempotent producer sends for its first record. */
function producingOnce(topic: FilledTopic): (connection: KafkaConversation) => Promise<void> {
  const apiVersions = new EncodedRequest('apiVersions', SOFTWARE);
  const metadata = new EncodedRequest('metadata', metadataOf(topic));
  const initProducerId = new EncodedRequest('initProducerId', IDEMPOTENT);
  return async (connection) => {
    await apiVersions.send(connection);
    await metadata.send(connection);
    const { producerId, producerEpoch } = await initProducerId.send(connection);
    const producer = { producerId: producerId as ProducerId, producerEpoch, baseSequence: 0 };
    await produce(topic, [producerId % topic.indexes.length], producer).send(connection);
  };
}

/** A response may also have the partitions of internal topics. */
function hasAll(wanted: readonly FilledTopic[]) {
  return ({ topics }: { readonly topics: readonly { readonly partitions: readonly unknown[] }[] }): boolean =>
    topics.filter(({ partitions }) => partitions.length === wanted[0]!.indexes.length).length === wanted.length;
}

function areStable(members: readonly Member[]) {
  return ({ groups }: { readonly groups: readonly { readonly groupState: string }[] }): boolean =>
    groups.filter(({ groupState }) => groupState === 'Stable').length === members.length;
}
