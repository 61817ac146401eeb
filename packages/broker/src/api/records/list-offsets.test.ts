import { Errors, type NodeId, type TopicId } from '@moldau/core';
import { changeToRecord } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { batchOf } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

describe('listOffsets', () => {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  const client = cluster.broker().connect();
  for (const timestamp of [100, 200, 300]) {
    const partitionData = [{ index: 0, records: batchOf(['x'], timestamp) }];
    client.call('produce', { acks: -1, timeoutMs: 1000, topicData: [{ topicId: WEB, partitionData }] });
  }
  const send = (timestamp: number, partitionIndex = 0, currentLeaderEpoch = -1) => {
    const partitions = [{ partitionIndex, timestamp, currentLeaderEpoch }];
    return client.call('listOffsets', { replicaId: -1, topics: [{ name: 'web', partitions }] }).topics[0]!
      .partitions[0];
  };

  test.each([
    ['the end', -1, { offset: 3, timestamp: -1, leaderEpoch: 1 }],
    ['the start', -2, { offset: 0, timestamp: -1, leaderEpoch: 1 }],
    ['the start on this disk', -4, { offset: 0, leaderEpoch: 1 }],
    ['the end in remote storage: nowhere', -5, { offset: -1, leaderEpoch: -1 }],
    ['a time between two records', 150, { offset: 1, timestamp: 200, leaderEpoch: 1 }],
    ['the time of a record', 300, { offset: 2, timestamp: 300 }],
    ['a time after all: nothing', 301, { offset: -1, timestamp: -1, leaderEpoch: -1 }],
  ])('finds %s', (_, timestamp, found) => {
    expect(send(timestamp)).toMatchObject({ errorCode: Errors.NONE, ...found });
  });

  test('rejects duplicate partitions', () => {
    const partitions = [1, 2, 3].map((timestamp) => ({ partitionIndex: 0, timestamp }));
    const { topics } = client.call('listOffsets', { replicaId: -1, topics: [{ name: 'web', partitions }] });
    const { INVALID_REQUEST } = Errors;
    expect(topics[0]!.partitions.map(({ errorCode }) => errorCode)).toEqual([INVALID_REQUEST]);
  });

  test.each([
    [-3, 7],
    [-4, 8],
    [-5, 9],
    [-6, 11],
  ])('knows the meaning of %i from version %i on', (timestamp, since) => {
    const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, timestamp }] }];
    const codes = [since - 1, since].map(
      (version) => client.call('listOffsets', { replicaId: -1, topics }, version).topics[0]!.partitions[0]!.errorCode,
    );
    expect(codes).toEqual([Errors.UNSUPPORTED_VERSION, Errors.NONE]);
  });

  test('rejects other partitions and leader epochs', () => {
    expect(send(-1, 5)!.errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    expect(send(-1, 0, 0)!.errorCode).toBe(Errors.FENCED_LEADER_EPOCH);
    expect(send(-1, 0, 7)!.errorCode).toBe(Errors.UNKNOWN_LEADER_EPOCH);
  });
});

test('returns the leader epoch of the record, not that of the current leader', () => {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  const client = cluster.broker().connect();
  const epochOf = (timestamp: number) => {
    const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, timestamp }] }];
    return client.call('listOffsets', { replicaId: -1, topics }).topics[0]!.partitions[0]!.leaderEpoch;
  };
  expect([-2, -1].map(epochOf)).toEqual([1, 1]); // nothing is written yet
  const partitionData = [{ index: 0, records: batchOf(['x'], 200) }];
  client.call('produce', { acks: -1, timeoutMs: 1000, topicData: [{ topicId: WEB, partitionData }] });
  cluster.elect(WEB, 0, 1);
  expect([-2, -4, 150, -1].map(epochOf)).toEqual([1, 1, 1, 2]);
});

test('a debugging consumer gets the log end offset of any replica', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2] });
  const partitionData = [{ index: 0, records: batchOf(['x'], 200) }];
  const topicData = [{ topicId: WEB, partitionData }];
  cluster.broker(2).log(WEB).held = true; // so that nothing is committed
  cluster.broker(1).connect().send('produce', { acks: -1, timeoutMs: 1000, topicData });
  cluster.run(50);
  const send = (broker: number, replicaId: number) =>
    [-2, 150, -1].map((timestamp) => {
      const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, timestamp }] }];
      const { topics: responses } = cluster.broker(broker).connect().call('listOffsets', { replicaId, topics });
      const [{ errorCode, offset }] = responses[0]!.partitions as [(typeof responses)[0]['partitions'][0]];
      return errorCode || offset;
    });
  expect([send(1, -2), send(2, -2)]).toEqual([
    [0, 0, 1],
    [0, 0, 1],
  ]);
  expect(send(1, -1)).toEqual([0, -1, 0]);
  expect(send(2, -1)).toEqual(Array(3).fill(Errors.NOT_LEADER_OR_FOLLOWER));
});

test('a new leader returns no offset until it knows that acknowledged records are committed (KIP-207)', () => {
  const cluster = new BrokerCluster({ brokers: 3 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2, 3] });
  const [first, second] = [cluster.broker(1).connect(), cluster.broker(2).connect()];
  const partitionData = [{ index: 0, records: batchOf(['x'], 200) }];
  first.send('produce', { acks: -1, timeoutMs: 1000, topicData: [{ topicId: WEB, partitionData }] });
  while (first.responses().length === 0) cluster.run(1);
  cluster.world.kill(cluster.broker(1).node);
  cluster.world.cut(cluster.broker(2).node, cluster.broker(3).node);
  const change = { leader: 2 as NodeId, isr: [2, 3] as NodeId[] };
  cluster.controller.publish(changeToRecord(cluster.controller.image.partition(WEB, 0)!, change));
  cluster.run(10);
  const send = (timestamp: number, version = 11) => {
    const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, timestamp }] }];
    return second.call('listOffsets', { replicaId: -1, topics }, version).topics[0]!.partitions[0]!;
  };
  for (const timestamp of [150, -1]) expect(send(timestamp).errorCode).toBe(Errors.OFFSET_NOT_AVAILABLE);
  expect(send(-1, 4).errorCode).toBe(Errors.LEADER_NOT_AVAILABLE); // version 4 lacks OFFSET_NOT_AVAILABLE
  cluster.world.heal();
  cluster.run(3000);
  expect(send(150)).toMatchObject({ errorCode: Errors.NONE, offset: 0 });
});
