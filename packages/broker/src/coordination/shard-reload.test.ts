import { TransactionShard } from '@moldau/coordinator';
import { Errors, type TopicId } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import { TransactionalClient } from '../testing/transactional-client.ts';
import { OFFSETS_TOPIC } from './groups/group-coordinator.ts';
import { TRANSACTIONS_TOPIC } from './transactions/transaction-coordinator.ts';

const web = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const offsets = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const transactions = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;

/** Broker 1 coordinates everything, and broker 2 leads the topic. */
function setUp() {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: web, name: 'web', replicas: [2] });
  cluster.createTopic({ id: offsets, name: OFFSETS_TOPIC, replicas: [1] });
  cluster.createTopic({ id: transactions, name: TRANSACTIONS_TOPIC, replicas: [1] });
  cluster.run(100);
  const broker = cluster.broker(1);
  const client = broker.connect();
  const commit = (committedOffset: number) => {
    const topics = [{ topicId: web, partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: '' }] }];
    return client.call('offsetCommit', { groupId: 'billing', memberId: '', topics }).topics[0]!.partitions[0]!
      .errorCode;
  };
  const committed = () => {
    const [group] = client.call('offsetFetch', { groups: [{ groupId: 'billing', topics: null }] }).groups;
    return group!.topics[0]?.partitions[0]?.committedOffset;
  };
  return { cluster, broker, client, commit, committed };
}

test('after a storage error on append, the next commit and the next transaction succeed', () => {
  const { broker, client, commit } = setUp();
  const producer = new TransactionalClient(client, 'billing');
  producer.init();
  const logs = [broker.log(offsets), broker.log(transactions)];
  for (const log of logs) log.rejection = { error: Errors.KAFKA_STORAGE_ERROR };
  expect([commit(1), producer.init()]).toEqual([Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_NOT_AVAILABLE]);
  for (const log of logs) log.rejection = undefined;
  expect([commit(2), producer.init()]).toEqual([Errors.NONE, Errors.NONE]);
});

test('a shard that cannot read its log is named until a later load succeeds', () => {
  const { cluster, broker, commit, committed } = setUp();
  commit(7);
  const read = vi.spyOn(broker.log(offsets), 'read').mockImplementation(() => {
    throw { code: 'EMFILE', message: 'too many open files' };
  });
  cluster.elect(offsets, 0, -1);
  cluster.elect(offsets, 0, 1);
  cluster.run(5_000);
  expect(commit(8)).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
  expect(broker.stoppedParts.list()).toMatchObject([
    { part: 'group coordinator', subject: '__consumer_offsets-0', reason: expect.stringContaining('too many open') },
  ]);
  expect(read.mock.calls.length).toBeLessThan(10);
  read.mockRestore();
  cluster.run(10_000);
  expect([committed(), commit(8), broker.stoppedParts.list()]).toEqual([7, Errors.NONE, []]);
});

test('a stopped shard is forgotten when its partition moves', () => {
  const { cluster, broker, commit } = setUp();
  commit(7);
  const read = vi.spyOn(broker.log(offsets), 'read').mockReturnValue({ kind: 'error', error: Errors.CORRUPT_MESSAGE });
  cluster.elect(offsets, 0, -1);
  cluster.elect(offsets, 0, 1);
  expect(broker.stoppedParts.list()).toHaveLength(1);
  cluster.elect(offsets, 0, -1);
  read.mockClear();
  cluster.run(20_000);
  expect([broker.stoppedParts.list(), read.mock.calls]).toEqual([[], []]);
});

test('a shard that closes while its broker still leads is loaded again, with the records of its own epoch', () => {
  const { cluster, broker, client, commit, committed } = setUp();
  commit(7);
  const producer = new TransactionalClient(client, 'billing');
  producer.init();
  producer.commitOffset(client, 'billing', web, 'web', 9);
  broker.log(offsets).rejection = { error: Errors.NOT_LEADER_OR_FOLLOWER };
  expect(commit(8)).toBe(Errors.NOT_COORDINATOR);
  broker.log(offsets).rejection = undefined;
  expect(producer.end(true)).toBe(Errors.NONE); // The marker arrives while no shard serves.
  cluster.run(2_000);
  expect([committed(), commit(10), committed()]).toEqual([9, Errors.NONE, 10]);
});

test('a transaction shard that fails is loaded again, and completes a transaction only after its own markers', () => {
  const { cluster, broker, client } = setUp();
  const producer = new TransactionalClient(client, 'billing', 'before');
  producer.init();
  producer.addPartitions('web', [0]);
  expect(producer.produce(cluster.broker(2).connect(), web, 'web', 'a')).toBe(Errors.NONE);
  expect(producer.end(true)).toBe(Errors.NONE);
  broker.log(transactions).rejection = { error: Errors.KAFKA_STORAGE_ERROR };
  cluster.run(500); // The markers are written, and the completion is being retried.
  cluster.broker(2).node.paused = true;
  vi.spyOn(TransactionShard.prototype, 'tick').mockImplementationOnce(() => {
    throw new Error('injected');
  });
  broker.broker.transactions.coordinator.shards.imageChanged(undefined as never);
  expect(broker.stoppedParts.list()).toMatchObject([{ part: 'transaction coordinator' }]);
  broker.log(transactions).rejection = undefined;
  cluster.run(1_000);
  expect(broker.stoppedParts.list()).toEqual([]);
  expect(producer.addPartitions('web', [0])).toBe(Errors.CONCURRENT_TRANSACTIONS);
  cluster.broker(2).node.paused = false;
  cluster.run(1_000);
  expect(producer.addPartitions('web', [0])).toBe(Errors.NONE);
});

test('a shard whose replicas do not confirm its records is named', () => {
  const { cluster, broker, commit } = setUp();
  broker.log(offsets).held = true;
  commit(7);
  cluster.elect(offsets, 0, -1);
  cluster.elect(offsets, 0, 1);
  cluster.run(31_000);
  expect(broker.stoppedParts.list()).toMatchObject([{ reason: expect.stringContaining('have not confirmed') }]);
  broker.log(offsets).release();
  cluster.run(100);
  expect([broker.stoppedParts.list(), commit(8)]).toEqual([[], Errors.NONE]);
});

test('a marker that its partition rejects is named until it is written', () => {
  const { cluster, broker, client } = setUp();
  const producer = new TransactionalClient(client, 'billing');
  producer.init();
  producer.produce(cluster.broker(2).connect(), web, 'web', 'a');
  cluster.broker(2).log(web).rejection = { error: Errors.UNKNOWN_SERVER_ERROR };
  producer.end(true);
  cluster.run(100);
  expect(broker.stoppedParts.list()).toMatchObject([{ part: 'transaction marker sender' }]);
  cluster.broker(2).log(web).rejection = undefined;
  cluster.run(1_100);
  expect(broker.stoppedParts.list()).toEqual([]);
});
