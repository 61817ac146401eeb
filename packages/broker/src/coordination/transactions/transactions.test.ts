import { shardOf } from '@moldau/coordinator';
import { Errors, type NodeId, type StreamAcceptor, type TopicId } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { changeToRecord } from '@moldau/metadata';
import { decodeControlRecord, isControl, producerEpochOf } from '@moldau/records';
import { methods, serveStream } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { TransactionalClient } from '../../testing/transactional-client.ts';
import { OFFSETS_TOPIC } from '../groups/group-coordinator.ts';
import { TRANSACTIONS_TOPIC } from './transaction-coordinator.ts';

const web = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const offsets = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const transactions = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;
const PARTITIONS = 2;
const ID = 'payments';
const shard = shardOf(ID, PARTITIONS);

/** Broker 1 coordinates, broker 2 leads the partitions that are written to, broker 3 the group. */
function threeBrokers() {
  const cluster = new BrokerCluster({ brokers: 3 });
  const replicas = [1, 2, 3];
  cluster.createTopic({ id: web, name: 'web', replicas, partitions: 2 });
  cluster.createTopic({ id: offsets, name: OFFSETS_TOPIC, replicas, partitions: 1 });
  cluster.createTopic({ id: transactions, name: TRANSACTIONS_TOPIC, replicas, partitions: PARTITIONS });
  cluster.elect(transactions, shard, 1);
  for (const partition of [0, 1]) cluster.elect(web, partition, 2);
  cluster.elect(offsets, 0, 3);
  cluster.run(100);
  const [coordinator, leader, group] = [1, 2, 3].map((id) => cluster.broker(id).connect());
  return { cluster, coordinator: coordinator!, leader: leader!, group: group! };
}

/** Returns a partition's contents on broker 2: values, and markers with their epochs. */
function written(cluster: BrokerCluster, partition = 0): string[] {
  const log = cluster.broker(2).log(web, partition);
  const read = log.read(0 as never, log.endOffset, 1_000_000, true);
  if (read.kind !== 'served') return [];
  const values = log.values;
  return read.batches.map((batch, i) =>
    isControl(batch) ? `${decodeControlRecord(batch)!.type} ${producerEpochOf(batch)}` : values[i]!.split('@')[0]!,
  );
}

describe.each(['today', 'before'] as const)('clients of %s', (kind) => {
  test('end transactions in all their partitions', () => {
    const { cluster, coordinator, leader } = threeBrokers();
    const producer = new TransactionalClient(coordinator, ID, kind);
    expect(producer.init()).toBe(Errors.NONE);
    for (const [committed, value] of [
      [true, 'a'],
      [false, 'b'],
    ] as const) {
      if (kind === 'before') expect(producer.addPartitions('web', [0, 1])).toBe(Errors.NONE);
      for (const partition of [0, 1]) expect(producer.produce(leader, web, 'web', value, partition)).toBe(Errors.NONE);
      expect(producer.end(committed)).toBe(Errors.NONE);
      cluster.run(200);
    }
    const epochs = kind === 'today' ? [1, 2] : [0, 0];
    const expected = ['a', `commit ${epochs[0]}`, 'b', `abort ${epochs[1]}`];
    expect([written(cluster, 0), written(cluster, 1)]).toEqual([expected, expected]);
    const { transactionStates } = coordinator.call('describeTransactions', { transactionalIds: [ID] });
    expect(transactionStates).toMatchObject([{ errorCode: 0, transactionState: 'CompleteAbort', topics: [] }]);
  });

  test('commit offsets atomically with the transaction', () => {
    const { cluster, coordinator, group } = threeBrokers();
    const producer = new TransactionalClient(coordinator, ID, kind);
    const fetched = () => {
      const groups = [{ groupId: 'billing', topics: [{ topicId: web, partitionIndexes: [0] }] }];
      const response = group.call('offsetFetch', { groups, requireStable: true }).groups[0]!.topics[0]!.partitions[0]!;
      return response.errorCode || response.committedOffset;
    };
    producer.init();
    for (const [committed, offset, expected] of [
      [true, 7, 7],
      [false, 9, 7],
    ] as const) {
      if (kind === 'before') {
        const { transactionalId, producerId, producerEpoch } = producer;
        const request = { transactionalId, producerId, producerEpoch, groupId: 'billing' };
        expect(coordinator.call('addOffsetsToTxn', request).errorCode).toBe(Errors.NONE);
      }
      expect(producer.commitOffset(group, 'billing', web, 'web', offset)).toBe(Errors.NONE);
      expect(fetched()).toBe(Errors.UNSTABLE_OFFSET_COMMIT);
      expect(producer.end(committed)).toBe(Errors.NONE);
      cluster.run(200);
      expect(fetched()).toBe(expected);
    }
    cluster.elect(offsets, 0, 2);
    cluster.run(100);
    const groups = [{ groupId: 'billing', topics: [{ topicId: web, partitionIndexes: [0] }] }];
    const next = cluster.broker(2).connect().call('offsetFetch', { groups });
    expect(next.groups[0]!.topics[0]!.partitions[0]!.committedOffset).toBe(7);
  });
});

test('records are rejected if the coordinator does not know their transaction', () => {
  const { coordinator, leader } = threeBrokers();
  const producer = new TransactionalClient(coordinator, ID, 'before');
  producer.init();
  expect(producer.produce(leader, web, 'web', 'a')).toBe(Errors.TRANSACTION_ABORTABLE);
  const stranger = new TransactionalClient(coordinator, 'stranger');
  expect(stranger.produce(leader, web, 'web', 'a')).not.toBe(Errors.NONE);
});

test('records for partitions that were not added are accepted as soon as verification is disabled', () => {
  const { cluster, coordinator, leader } = threeBrokers();
  const producer = new TransactionalClient(coordinator, ID, 'before');
  producer.init();
  const setting = { name: 'transaction.partition.verification.enable', value: 'false' };
  cluster.controller.publish(metadataRecord('ConfigRecord', { resourceType: 4, resourceName: '', ...setting }));
  cluster.run(20);
  expect(producer.produce(leader, web, 'web', 'a')).toBe(Errors.NONE);
});

test('a zombie writes nothing, and its transaction is aborted', () => {
  const { cluster, coordinator, leader } = threeBrokers();
  const [zombie, successor] = [new TransactionalClient(coordinator, ID), new TransactionalClient(coordinator, ID)];
  zombie.init();
  expect(zombie.produce(leader, web, 'web', 'a')).toBe(Errors.NONE);
  expect(successor.init()).toBe(Errors.NONE);
  expect(zombie.produce(leader, web, 'web', 'b')).toBe(Errors.INVALID_PRODUCER_EPOCH);
  expect(zombie.end(true)).toBe(Errors.PRODUCER_FENCED);
  expect(written(cluster)).toEqual(['a', 'abort 1']);
});

test('a new coordinator completes the transaction that the previous one decided', () => {
  const { cluster, coordinator, leader } = threeBrokers();
  const producer = new TransactionalClient(coordinator, ID);
  producer.init();
  producer.produce(leader, web, 'web', 'a');
  // The partition has no leader while the outcome is decided.
  cluster.elect(web, 0, -1);
  expect(producer.end(true)).toBe(Errors.NONE);
  cluster.run(500);
  const states = () =>
    [1, 3].flatMap((id) => {
      const { transactionStates } = cluster
        .broker(id)
        .connect()
        .call('listTransactions', { stateFilters: [], producerIdFilters: [] });
      return transactionStates.map(({ transactionState }) => transactionState);
    });
  expect(states()).toEqual(['PrepareCommit']);
  cluster.elect(transactions, shard, 3);
  cluster.run(500);
  expect(states()).toEqual(['PrepareCommit']);
  cluster.elect(web, 0, 2);
  cluster.run(500);
  expect(states()).toEqual(['CompleteCommit']);
  expect(written(cluster)).toEqual(['a', 'commit 1']);
});

test('the next transaction waits until the last one is over', () => {
  const { coordinator, leader } = threeBrokers();
  const producer = new TransactionalClient(coordinator, ID);
  producer.init();
  for (let i = 0; i < 5; i++) {
    expect(producer.produce(leader, web, 'web', `${i}`)).toBe(Errors.NONE);
    expect(producer.end(true)).toBe(Errors.NONE);
  }
});

test('a client of transaction version 1 may add partitions to the next transaction at once, unless the last one hangs', () => {
  const { cluster, coordinator, leader } = threeBrokers();
  const producer = new TransactionalClient(coordinator, ID, 'before');
  producer.init();
  const endAndGoOn = (leaderReturnsAfterMs: number) => {
    expect(producer.produce(leader, web, 'web', 'a')).toBe(Errors.NONE);
    cluster.elect(web, 0, -1);
    expect(producer.end(true)).toBe(Errors.NONE);
    const lead = () =>
      cluster.controller.publish(changeToRecord(cluster.controller.image.partition(web, 0)!, { leader: 2 as NodeId }));
    cluster.world.after(leaderReturnsAfterMs, cluster.controller.node, lead);
    return producer.addPartitions('web', [0]);
  };
  expect(producer.addPartitions('web', [0])).toBe(Errors.NONE);
  expect(endAndGoOn(10)).toBe(Errors.NONE);
  expect(endAndGoOn(500)).toBe(Errors.CONCURRENT_TRANSACTIONS);
  cluster.run(600);
  expect(producer.addPartitions('web', [0])).toBe(Errors.NONE);
  expect(written(cluster)).toEqual(['a', 'commit 0', 'a', 'commit 0']);
});

test('the markers of one event-loop iteration share a message', () => {
  const { cluster, coordinator, leader } = threeBrokers();
  const { WriteMarkers } = methods.Participants;
  const { node, broker } = cluster.broker(2);
  const heard: number[][] = [];
  const acceptor = serveStream(WriteMarkers, (stream) => ({
    message({ markers }) {
      heard.push(markers.map(({ partition }) => partition));
      stream.send({ results: markers.map(({ number }) => ({ number, error: Errors.NONE })) });
    },
    ended: () => stream.end(),
    closed() {},
  }));
  cluster.world.listen(node, new Map(broker.peerServices()).set(WriteMarkers.path, acceptor));
  const producer = new TransactionalClient(coordinator, ID);
  producer.init();
  for (const partitions of [[0, 1], [1]]) {
    for (const partition of partitions) expect(producer.produce(leader, web, 'web', 'a', partition)).toBe(Errors.NONE);
    expect(producer.end(true)).toBe(Errors.NONE);
    cluster.run(200);
  }
  expect(heard).toEqual([[0, 1], [1]]);
});

describe('a leader calls the coordinator', () => {
  const { JoinMany } = methods.Participants;

  /** Replaces broker 1's handler with `acceptor`. */
  function withJoinMany(acceptor: StreamAcceptor | undefined, kind: 'today' | 'before' = 'today') {
    const { cluster, coordinator, leader } = threeBrokers();
    const { node, broker } = cluster.broker(1);
    const services = new Map(broker.peerServices());
    const repair = () => cluster.world.listen(node, new Map(broker.peerServices()));
    if (acceptor === undefined) services.delete(JoinMany.path);
    else services.set(JoinMany.path, acceptor);
    cluster.world.listen(node, services);
    const producer = new TransactionalClient(coordinator, ID, kind);
    producer.init();
    if (kind === 'before') producer.addPartitions('web', [0]);
    const produce = (inFlight = 0) => producer.produce(leader, web, 'web', 'a', 0, inFlight);
    return { produce, repair, producer, cluster, leader };
  }

  test('with unary calls if the coordinator runs an older version', () => {
    expect(withJoinMany(undefined).produce()).toBe(Errors.NONE);
  });

  test('on a new stream when one stays silent', () => {
    const { produce, repair, producer } = withJoinMany((stream) => stream.receive({ message() {}, closed() {} }));
    expect(produce()).toBe(Errors.NOT_ENOUGH_REPLICAS);
    expect(producer.produceErrorMessage).toMatch(/^the transaction coordinator could not confirm/);
    repair();
    expect(produce()).toBe(Errors.NONE);
  });

  test.each(['today', 'before'] as const)('without letting a batch overtake one that has failed, for %s', (kind) => {
    const { produce, repair } = withJoinMany((stream) => stream.receive({ message() {}, closed() {} }), kind);
    expect(produce()).toBe(Errors.NOT_ENOUGH_REPLICAS);
    repair();
    expect([produce(1), produce(), produce()]).toEqual([Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, Errors.NONE, Errors.NONE]);
  });

  test('and rejects the waiting batches with the first, so that librdkafka retries them all', () => {
    const silent: StreamAcceptor = (stream) => stream.receive({ message() {}, closed() {} });
    const { repair, producer, cluster, leader } = withJoinMany(silent, 'before');
    producer.pipeline(leader, web, 'web', ['a', 'b', 'c']);
    cluster.run(100);
    repair();
    cluster.run(10_000);
    const rejected = { responses: [{ partitionResponses: [{ errorCode: Errors.NOT_ENOUGH_REPLICAS }] }] };
    expect(leader.responses().map(({ response }) => response)).toMatchObject([rejected, rejected, rejected]);
    producer.pipeline(leader, web, 'web', ['a', 'b', 'c']);
    cluster.run(100);
    expect(written(cluster)).toEqual(['a', 'b', 'c']);
  });
});

test('an unknown topic takes precedence over an unknown producer, as in Kafka', () => {
  const { coordinator, group } = threeBrokers();
  const stranger = new TransactionalClient(coordinator, ID, 'before');
  stranger.producerId = 7;
  stranger.producerEpoch = 0;
  expect(['web', 'gone'].map((name) => stranger.commitOffset(group, 'billing', web, name, 1))).toEqual([
    Errors.INVALID_PRODUCER_ID_MAPPING,
    Errors.UNKNOWN_TOPIC_OR_PARTITION,
  ]);
});
