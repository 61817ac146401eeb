import { Errors, type TopicId } from '@moldau/core';
import { decodeControlRecord, isTransactional, producerIdOf } from '@moldau/records';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { MARKERS_PER_ITERATION } from './write-txn-markers.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

test('writeTxnMarkers ends transactions where this broker leads', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2], partitions: 2 });
  const client = cluster.broker().connect();
  const marker = { producerId: 5, producerEpoch: 3, coordinatorEpoch: 4, transactionVersion: 2 };
  const topics = [
    { name: 'web', partitionIndexes: [0, 1, 9] },
    { name: 'nowhere', partitionIndexes: [0] },
  ];
  const request = { markers: [{ ...marker, transactionResult: false, topics }] };
  expect(client.call('writeTxnMarkers', request).markers).toEqual([
    {
      producerId: 5,
      topics: [
        {
          name: 'web',
          partitions: [
            { partitionIndex: 0, errorCode: Errors.NONE },
            { partitionIndex: 1, errorCode: Errors.NOT_LEADER_OR_FOLLOWER },
            { partitionIndex: 9, errorCode: Errors.UNKNOWN_TOPIC_OR_PARTITION },
          ],
        },
        { name: 'nowhere', partitions: [{ partitionIndex: 0, errorCode: Errors.UNKNOWN_TOPIC_OR_PARTITION }] },
      ],
    },
  ]);
  const read = cluster
    .broker()
    .log(WEB)
    .read(0 as never, 1 as never, 1000, true);
  const [written] = read.kind === 'served' ? read.batches : [];
  expect(decodeControlRecord(written!)).toEqual({ type: 'abort', coordinatorEpoch: 4 });
  expect([isTransactional(written!), producerIdOf(written!)]).toEqual([true, 5]);
});

test('a request with more markers than one iteration allows writes them all, and one for a duplicate partition', () => {
  const cluster = new BrokerCluster({ brokers: 1 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1], partitions: 1 });
  const markers = Array.from({ length: 2 * MARKERS_PER_ITERATION + 1 }, (_, producerId) => ({
    producerId,
    producerEpoch: 0,
    coordinatorEpoch: 0,
    transactionResult: false,
    topics: [{ name: 'web', partitionIndexes: [0, 0] }],
  }));
  const responses = cluster.broker().connect().call('writeTxnMarkers', { markers }).markers;
  const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, errorCode: Errors.NONE }] }];
  expect(responses).toEqual(markers.map(({ producerId }) => ({ producerId, topics })));
  expect(cluster.broker().log(WEB).endOffset).toBe(markers.length);
});
