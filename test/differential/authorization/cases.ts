import type { ProducerId, Timestamp } from '@moldau/core';
import type { ApiName, RequestInputOf } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import { authorizationRequests, type Resources } from '../../../packages/broker/src/testing/authorization-requests.ts';
import { HIDDEN_TOPIC } from './users.ts';

export interface Case {
  readonly name: ApiName;
  readonly what: string;
  readonly build: (resources: Resources, version: number) => object;
  /** The only version to test. By default, all versions that both brokers support are tested. */
  readonly version?: number;
  /** If set, only denials are compared. The text explains why the responses to an allowed request differ. */
  readonly onlyDenials?: string;
}

function special<Name extends ApiName>(
  name: Name,
  version: number,
  what: string,
  build: (resources: Resources) => RequestInputOf<Name>,
  onlyDenials?: string,
): Case {
  return { name, version, what, build, ...(onlyDenials && { onlyDenials }) };
}

const ofBroker = { resourceType: 4, resourceName: '1' };
const transactional = encodeBatch({
  records: [{ timestamp: 1_700_000_000_000 as Timestamp, value: Buffer.from('a') }],
  producerId: 2_000_000 as ProducerId,
  producerEpoch: 0,
  baseSequence: 0,
  transactional: true,
});

/** These cases run first, while both brokers still have the same topics and groups. */
const lists = [
  special('metadata', 12, 'of all topics', () => ({ topics: null, includeTopicAuthorizedOperations: true })),
  special('describeTopicPartitions', 0, 'of all topics', () => ({ topics: [] })),
  special('offsetFetch', 9, 'of all topics', ({ group }) => ({ groups: [{ groupId: group, topics: null }] })),
  special('listGroups', 5, 'all', () => ({})),
  special('listTransactions', 1, 'all', () => ({ stateFilters: [], producerIdFilters: [] })),
  special('describeCluster', 1, 'with operations', () => ({ includeClusterAuthorizedOperations: true })),
];

const others = [
  special('metadata', 10, 'with operations', ({ topic }) =>
    authorizationRequests.metadata!({ topic } as Resources, 10),
  ),
  special('metadata', 12, 'by id', ({ topicId }) => ({
    topics: [{ name: null, topicId }],
    allowAutoTopicCreation: false,
  })),
  special(
    'metadata',
    12,
    'that creates',
    ({ topic }) => ({ topics: [{ name: topic }] }),
    'Kafka responds before the topic is created',
  ),
  special('listOffsets', 9, 'beside a hidden topic', ({ topic }) => ({
    replicaId: -1,
    topics: [HIDDEN_TOPIC, topic].map((name) => ({ name, partitions: [{ partitionIndex: 0, timestamp: -2 }] })),
  })),
  special('addPartitionsToTxn', 3, 'beside a hidden topic', (resources) => ({
    ...authorizationRequests.addPartitionsToTxn!(resources, 3),
    v3AndBelowTopics: [HIDDEN_TOPIC, resources.topic].map((name) => ({ name, partitions: [0] })),
  })),
  special(
    'fetch',
    12,
    'as a replica',
    (resources) => ({ ...authorizationRequests.fetch!(resources, 12), replicaId: 7 }),
    "Moldau's replicas do not use Fetch",
  ),
  special('produce', 11, 'in a transaction', ({ topic, transactionalId }) => ({
    transactionalId,
    acks: -1,
    timeoutMs: 5000,
    topicData: [{ name: topic, partitionData: [{ index: 0, records: transactional }] }],
  })),
  special('initProducerId', 5, 'idempotent', () => ({ transactionalId: null, transactionTimeoutMs: 1000 })),
  special('findCoordinator', 6, 'of a transaction', ({ transactionalId }) => ({
    keyType: 1,
    coordinatorKeys: [transactionalId],
  })),
  special('describeConfigs', 4, 'of a broker', () => ({ resources: [{ ...ofBroker, configurationKeys: ['none'] }] })),
  special('incrementalAlterConfigs', 1, 'of a broker', () => ({
    resources: [{ ...ofBroker, configs: [{ name: 'log.roll.ms', configOperation: 0, value: '5000' }] }],
    validateOnly: true,
  })),
  special('deleteTopics', 6, 'by id', ({ topicId }) => ({ topics: [{ name: null, topicId }], timeoutMs: 5000 })),
];

const usual = Object.entries(authorizationRequests).map(([name, build]): Case => {
  const onlyDenials =
    name === 'metadata' && 'before version 4 it creates the topic, and Kafka responds before the topic is created';
  return { name: name as ApiName, what: 'as usual', build, ...(onlyDenials && { onlyDenials }) };
});

export const cases: readonly Case[] = [...lists, ...usual, ...others];
