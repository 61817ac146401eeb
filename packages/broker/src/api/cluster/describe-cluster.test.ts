import { Errors } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { BrokerCluster, CLUSTER_ID } from '../../testing/broker-cluster.ts';

test('describeCluster names brokers, fenced ones only on request', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  const epoch = cluster.controller.image.brokers.get(2 as never)!.epoch;
  cluster.heartbeat = () => messages.peer.HeartbeatResponse.create({ fenced: true });
  const change = { brokerId: 2, brokerEpoch: epoch, fenced: 1, logDirs: [] };
  cluster.controller.publish(metadataRecord('BrokerRegistrationChangeRecord', change));
  cluster.run(5);
  const client = cluster.broker().connect();
  const send = (includeFencedBrokers: boolean) =>
    client.call('describeCluster', { includeClusterAuthorizedOperations: true, includeFencedBrokers });
  expect(send(false)).toMatchObject({
    clusterId: CLUSTER_ID,
    controllerId: 1,
    clusterAuthorizedOperations: 0b1111110100000,
  });
  expect(send(false).brokers).toEqual([
    { brokerId: 1, host: 'reached.example', port: 9092, rack: null, isFenced: false },
  ]);
  expect(send(true).brokers.map(({ brokerId, isFenced }) => [brokerId, isFenced])).toEqual([
    [1, false],
    [2, true],
  ]);
});

test('describeCluster rejects the controller endpoint type', () => {
  const client = new BrokerCluster().broker().connect();
  const send = (endpointType: number) =>
    client.call('describeCluster', {
      includeClusterAuthorizedOperations: false,
      includeFencedBrokers: false,
      endpointType,
    });
  expect(send(2).errorCode).toBe(Errors.MISMATCHED_ENDPOINT_TYPE);
  expect(send(3).errorCode).toBe(Errors.UNSUPPORTED_ENDPOINT_TYPE);
});
