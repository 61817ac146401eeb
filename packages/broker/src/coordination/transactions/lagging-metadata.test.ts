import { Errors, type NodeId, type TopicId } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { changeToRecord } from '@moldau/metadata';
import { decodeControlRecord, isControl } from '@moldau/records';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { TransactionalClient } from '../../testing/transactional-client.ts';
import { OFFSETS_TOPIC } from '../groups/group-coordinator.ts';
import { TRANSACTIONS_TOPIC } from './transaction-coordinator.ts';

const first = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const second = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const transactions = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;

/** Broker 1 is the transaction coordinator and broker 3 its follower. Broker 2 is the only replica of the data. */
function setUp(kind: 'today' | 'before' = 'today') {
  const cluster = new BrokerCluster({ brokers: 3 });
  cluster.createTopic({ id: transactions, name: TRANSACTIONS_TOPIC, replicas: [1, 3] });
  cluster.createTopic({ id: first, name: 'web', replicas: [2] });
  const coordinator = cluster.broker(1);
  const producer = new TransactionalClient(coordinator.connect(), 'payments', kind);
  expect(producer.init()).toBe(Errors.NONE);
  coordinator.metadataLags = true;
  return { cluster, coordinator, producer, leader: cluster.broker(2).connect() };
}

function batchTypes(cluster: BrokerCluster, topicId: TopicId, partition: number): string[] {
  const log = cluster.broker(2).log(topicId, partition);
  const read = log.read(0 as never, log.endOffset, 1_000_000, true);
  if (read.kind !== 'served') return [];
  return read.batches.map((batch) => (isControl(batch) ? decodeControlRecord(batch)!.type : 'data'));
}

function addPartition(cluster: BrokerCluster): void {
  const replicas = { replicas: [2], isr: [2], removingReplicas: [], addingReplicas: [], directories: [] };
  const epochs = { leaderEpoch: 0, partitionEpoch: 0 };
  cluster.controller.publish(
    metadataRecord('PartitionRecord', { topicId: first, partitionId: 1, ...replicas, ...epochs }),
  );
  cluster.elect(first, 1, 2);
}

/** Returns the metadata offset at which the first topic is deleted and the second does not exist yet. */
function recreateTopic(cluster: BrokerCluster): number {
  cluster.controller.publish(metadataRecord('RemoveTopicRecord', { topicId: first }));
  const between = cluster.controller.image.endOffset;
  cluster.createTopic({ id: second, name: 'web', replicas: [2] });
  return between;
}

const createTopic = (name: string) => (cluster: BrokerCluster) =>
  cluster.createTopic({ id: second, name, replicas: [2] });

test.each([
  ['a new topic', createTopic('new'), second, 'new', 0],
  ['a new partition of an old topic', addPartition, first, 'web', 1],
  ['a topic that was deleted and created again', recreateTopic, second, 'web', 0],
  ['a new __consumer_offsets', createTopic(OFFSETS_TOPIC), second, OFFSETS_TOPIC, 0],
])('%s joins a transaction only once the coordinator knows it', (_, change, topicId, name, partition) => {
  const { cluster, coordinator, producer, leader } = setUp();
  change(cluster);
  const isOffsets = name === OFFSETS_TOPIC;
  const write = () =>
    isOffsets
      ? producer.commitOffset(leader, 'billing', first, 'web', 7)
      : producer.produce(leader, topicId, name, 'credit', partition);
  expect(write()).toBe(isOffsets ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NOT_ENOUGH_REPLICAS);
  coordinator.loadMetadata();
  expect(write()).toBe(Errors.NONE);
  expect(producer.end(true)).toBe(Errors.NONE);
  cluster.run(200);
  expect(batchTypes(cluster, topicId, partition)).toEqual(['data', 'commit']);
});

test('a partition that was added under the name of a deleted topic is not verified for its successor', () => {
  const { cluster, coordinator, producer, leader } = setUp('before');
  const between = recreateTopic(cluster);
  expect(producer.addPartitions('web', [0])).toBe(Errors.NONE);
  expect(producer.produce(leader, second, 'web', 'credit')).toBe(Errors.NOT_ENOUGH_REPLICAS);
  coordinator.loadMetadata(between);
  expect(producer.produce(leader, second, 'web', 'credit')).toBe(Errors.NOT_ENOUGH_REPLICAS);
  coordinator.loadMetadata();
  expect(producer.produce(leader, second, 'web', 'credit')).toBe(Errors.NONE);
  expect(producer.end(true)).toBe(Errors.NONE);
  cluster.run(200);
  expect(batchTypes(cluster, second, 0)).toEqual(['data', 'commit']);
});

test('a coordinator stores no partition that is newer than the election of its successor', () => {
  const { cluster, coordinator, producer } = setUp();
  const { controller } = cluster;
  for (const id of [2, 3]) cluster.broker(id).metadataLags = true;
  controller.publish(changeToRecord(controller.image.partition(transactions, 0)!, { leader: 3 as NodeId }));
  const stored = coordinator.log(transactions).endOffset;
  createTopic('new')(cluster);
  // A large change is in the image before the replicas are given their new roles.
  controller.load(coordinator.broker.image);
  expect(producer.addPartitions('new', [0])).toBe(Errors.NOT_COORDINATOR);
  expect(coordinator.log(transactions).endOffset).toBe(stored);
});

test('a transaction completes although one of its topics was deleted', () => {
  const { cluster, coordinator, producer, leader } = setUp();
  coordinator.metadataLags = false;
  expect(producer.produce(leader, first, 'web', 'credit')).toBe(Errors.NONE);
  cluster.controller.publish(metadataRecord('RemoveTopicRecord', { topicId: first }));
  expect(producer.end(true)).toBe(Errors.NONE);
  cluster.run(200);
  const { transactionStates } = coordinator.connect().call('describeTransactions', { transactionalIds: ['payments'] });
  expect(transactionStates[0]!.transactionState).toBe('CompleteCommit');
});
