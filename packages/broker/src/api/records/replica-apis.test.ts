import { Errors, type NodeId, type Offset, type ProducerId, type Timestamp, type TopicId } from '@moldau/core';
import { changeToRecord } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const cluster = new BrokerCluster({ configuration: { 'log.dirs': ['/data'] } });
cluster.createTopic({ id: WEB, name: 'web', replicas: [1], partitions: 2 });
const client = cluster.broker().connect();
client.call('produce', produceRequest(WEB, ['a', 'b']));
const { image } = cluster.controller;
cluster.controller.publish(changeToRecord(image.partition(WEB, 0)!, { leader: 1 as NodeId }));
cluster.run(10);
client.call('produce', produceRequest(WEB, ['c']));

describe('offsetForLeaderEpoch', () => {
  const send = (leaderEpoch: number, currentLeaderEpoch = -1, partition = 0) => {
    const partitions = [{ partition, leaderEpoch, currentLeaderEpoch }];
    const request = { replicaId: -1, topics: [{ topic: 'web', partitions }] };
    return client.call('offsetForLeaderEpoch', request).topics[0]!.partitions[0];
  };

  test('returns the end offset of an epoch', () => {
    expect(send(1)).toMatchObject({ errorCode: Errors.NONE, leaderEpoch: 1, endOffset: 2 });
    expect(send(2)).toMatchObject({ errorCode: Errors.NONE, leaderEpoch: 2, endOffset: 3 });
    expect(send(3)).toMatchObject({ errorCode: Errors.NONE, leaderEpoch: -1, endOffset: -1 });
  });

  test('rejects a client with a different current leader epoch', () => {
    expect(send(1, 1)!.errorCode).toBe(Errors.FENCED_LEADER_EPOCH);
    expect(send(1, 3)!.errorCode).toBe(Errors.UNKNOWN_LEADER_EPOCH);
    expect(send(1, -1, 5)!.errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
  });
});

test('describeLogDirs returns the size of all replicas, or of the requested ones', () => {
  const [directory] = client.call('describeLogDirs', { topics: null }).results;
  expect(directory).toMatchObject({ errorCode: Errors.NONE, logDir: '/data', totalBytes: 1000, usableBytes: 300 });
  const sizes = directory!.topics[0]!.partitions.map(({ partitionIndex, partitionSize }) => [
    partitionIndex,
    partitionSize,
  ]);
  expect(sizes).toEqual([
    [0, cluster.broker().log(WEB).bytes],
    [1, 0],
  ]);
  const one = client.call('describeLogDirs', { topics: [{ topic: 'web', partitions: [1] }] }).results[0]!;
  expect(one.topics[0]!.partitions).toHaveLength(1);
});

test('describeProducers returns the producer state of the replica', () => {
  const last = {
    epoch: 3,
    lastSequence: 8,
    timestamp: 77 as Timestamp,
    coordinatorEpoch: -1,
    transactionStart: -1 as Offset,
  };
  const { producers } = cluster.broker().log(WEB);
  producers.lastBatches = () => new Map([[5 as ProducerId, last]]);
  const topics = [{ name: 'web', partitionIndexes: [0, 9] }];
  expect(client.call('describeProducers', { topics }).topics[0]!.partitions).toMatchObject([
    {
      errorCode: Errors.NONE,
      activeProducers: [{ producerId: 5, producerEpoch: 3, lastSequence: 8, lastTimestamp: 77 }],
    },
    { errorCode: Errors.UNKNOWN_TOPIC_OR_PARTITION, activeProducers: [] },
  ]);
});

test('listConfigResources lists the resources that have configs', () => {
  const send = (resourceTypes: number[], version = 1) =>
    client.call('listConfigResources', { resourceTypes }, version).configResources.map((one) => one.resourceName);
  expect(send([2])).toEqual(['web']);
  expect(send([4])).toEqual(['1']);
  expect(send([])).toEqual(['1', '1', 'web']);
  expect(send([], 0)).toEqual([]);
  expect(client.call('listConfigResources', { resourceTypes: [99] }).errorCode).toBe(Errors.UNSUPPORTED_VERSION);
});

test('findCoordinator reports for each key that there is no coordinator yet', () => {
  const errorCode = Errors.COORDINATOR_NOT_AVAILABLE;
  expect(client.call('findCoordinator', { key: 'g' }, 3)).toMatchObject({ errorCode, nodeId: -1 });
  const { coordinators } = client.call('findCoordinator', { coordinatorKeys: ['g', 'h'] });
  expect(coordinators).toMatchObject([
    { key: 'g', errorCode },
    { key: 'h', errorCode },
  ]);
});
