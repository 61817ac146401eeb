import { shardOf } from '@moldau/coordinator';
import { Errors, type TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { TRANSACTIONS_TOPIC } from '../../coordination/transactions/transaction-coordinator.ts';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { fetchRequest } from '../../testing/requests.ts';
import { TransactionalClient } from '../../testing/transactional-client.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const TRANSACTIONS = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;
const READ_COMMITTED = 1;

test('responses report the last stable offset and the aborted transactions', () => {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  cluster.createTopic({ id: TRANSACTIONS, name: TRANSACTIONS_TOPIC, replicas: [1], partitions: 2 });
  cluster.elect(TRANSACTIONS, shardOf('payments', 2), 1);
  cluster.run(100);
  const client = cluster.broker().connect();
  const producer = new TransactionalClient(client, 'payments');
  producer.init();
  expect(producer.produce(client, WEB, 'web', 'a')).toBe(Errors.NONE);

  const fetch = (isolationLevel: number) =>
    client.call('fetch', { ...fetchRequest(WEB, 0), isolationLevel }).responses[0]!.partitions[0]!;
  const latest = (isolationLevel: number) => {
    const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
    return client.call('listOffsets', { replicaId: -1, isolationLevel, topics }).topics[0]!.partitions[0]!.offset;
  };
  const openTransactions = () => {
    const { topics } = client.call('describeProducers', { topics: [{ name: 'web', partitionIndexes: [0] }] });
    return topics[0]!.partitions[0]!.activeProducers.map(({ currentTxnStartOffset, coordinatorEpoch }) => [
      currentTxnStartOffset,
      coordinatorEpoch,
    ]);
  };
  expect([latest(0), latest(READ_COMMITTED)]).toEqual([1, 0]);
  expect(fetch(0)).toMatchObject({ highWatermark: 1, lastStableOffset: 0, abortedTransactions: null });
  expect(fetch(READ_COMMITTED)).toMatchObject({ lastStableOffset: 0, abortedTransactions: [] });
  expect(openTransactions()).toEqual([[0, -1]]);

  const { producerId } = producer;
  expect(producer.end(false)).toBe(Errors.NONE);
  cluster.run(200);
  expect([latest(0), latest(READ_COMMITTED)]).toEqual([2, 2]);
  const abortedTransactions = [{ producerId, firstOffset: 0 }];
  expect(fetch(READ_COMMITTED)).toMatchObject({ lastStableOffset: 2, abortedTransactions });
  const [[start, coordinatorEpoch]] = openTransactions() as [[number, number]];
  expect([start, coordinatorEpoch >= 0]).toEqual([-1, true]);
});
