import { Errors, type TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import type { KafkaClient } from '../../testing/kafka-client.ts';
import { TransactionalClient } from '../../testing/transactional-client.ts';
import { TRANSACTIONS_TOPIC } from '../transactions/transaction-coordinator.ts';
import { OFFSETS_TOPIC } from './group-coordinator.ts';

const web = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const offsets = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const transactions = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;
const GROUP = 0;
const TRANSACTION = 1;
const COMMIT_TIMEOUT_MS = 5_000;

/** Broker 1 coordinates everything, and broker 2 is its only follower. */
function setUp() {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: web, name: 'web', replicas: [1] });
  cluster.createTopic({ id: offsets, name: OFFSETS_TOPIC, replicas: [1, 2] });
  cluster.createTopic({ id: transactions, name: TRANSACTIONS_TOPIC, replicas: [1, 2] });
  cluster.run(100);
  const expectTimeout = (request: () => number | undefined) => {
    const sent = cluster.world.now;
    expect(request()).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
    expect(cluster.world.now - sent).toBeLessThan(COMMIT_TIMEOUT_MS + 100);
  };
  return { cluster, client: cluster.broker(1).connect(), follower: cluster.broker(2).node, expectTimeout };
}

function coordinatorId(client: KafkaClient, keyType: number): number {
  return client.call('findCoordinator', { keyType, coordinatorKeys: ['billing'] }).coordinators[0]!.nodeId;
}

function commit(client: KafkaClient): number {
  const topics = [{ topicId: web, partitions: [{ partitionIndex: 0, committedOffset: 7, committedMetadata: '' }] }];
  return client.call('offsetCommit', { groupId: 'billing', memberId: '', topics }).topics[0]!.partitions[0]!.errorCode;
}

function fetchOffsets(client: KafkaClient): number {
  return client.call('offsetFetch', { groups: [{ groupId: 'billing', topics: null }] }).groups[0]!.errorCode;
}

test('a retried EndTxn times out like the first, and the coordinator does not name itself until it commits', () => {
  const { cluster, client, follower, expectTimeout } = setUp();
  const producer = new TransactionalClient(client, 'billing');
  producer.init();
  expect(producer.produce(client, web, 'web', 'a')).toBe(Errors.NONE);
  follower.paused = true;
  expectTimeout(() => producer.end(true));
  expectTimeout(() => producer.end(true));
  expect([coordinatorId(client, TRANSACTION), coordinatorId(client, GROUP)]).toEqual([-1, 1]);
  follower.paused = false;
  cluster.run(200);
  expect([coordinatorId(client, TRANSACTION), producer.end(true)]).toEqual([1, Errors.NONE]);
});

test('group requests without records time out behind an uncommitted offset', () => {
  const { client, follower, expectTimeout } = setUp();
  follower.paused = true;
  expectTimeout(() => commit(client));
  expectTimeout(() => fetchOffsets(client));
  expectTimeout(() => client.call('heartbeat', { groupId: 'billing', generationId: 1, memberId: 'm' }).errorCode);
  expectTimeout(() => client.call('listGroups', { statesFilter: [], typesFilter: [] }).errorCode);
  expect(coordinatorId(client, GROUP)).toBe(-1);
});

test('a response times out while it waits for the proof of leadership', () => {
  const { cluster, client, follower, expectTimeout } = setUp();
  follower.paused = true;
  expectTimeout(() => fetchOffsets(client));
  expect(coordinatorId(client, GROUP)).toBe(-1);
  follower.paused = false;
  cluster.run(200);
  expect([coordinatorId(client, GROUP), fetchOffsets(client)]).toEqual([1, Errors.NONE]);
});

test('a new coordinator that cannot commit what it loaded sends its clients elsewhere', () => {
  const { cluster, client, follower } = setUp();
  follower.paused = true;
  commit(client);
  cluster.elect(offsets, 0, -1);
  cluster.elect(offsets, 0, 1);
  expect([fetchOffsets(client), coordinatorId(client, GROUP)]).toEqual([Errors.COORDINATOR_LOAD_IN_PROGRESS, 1]);
  cluster.run(COMMIT_TIMEOUT_MS);
  expect([fetchOffsets(client), coordinatorId(client, GROUP)]).toEqual([Errors.COORDINATOR_NOT_AVAILABLE, -1]);
  follower.paused = false;
  cluster.run(1_000);
  expect([fetchOffsets(client), coordinatorId(client, GROUP)]).toEqual([Errors.NONE, 1]);
});
