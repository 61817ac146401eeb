import { Errors, type TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { OFFSETS_TOPIC } from '../../coordination/groups/group-coordinator.ts';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

test("a successful response has Kafka's errorMessage in every version", () => {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, name: OFFSETS_TOPIC, replicas: [1], partitions: 1 });
  const client = cluster.broker().connect();
  for (const version of [1, 2, 3]) {
    const response = client.call('findCoordinator', { key: 'g', keyType: 0 }, version);
    expect(response).toMatchObject({ errorCode: Errors.NONE, errorMessage: 'NONE', nodeId: 1 });
  }
  const { coordinators } = client.call('findCoordinator', { coordinatorKeys: ['g'], keyType: 0 }, 4);
  expect(coordinators).toMatchObject([{ errorCode: Errors.NONE, errorMessage: '', nodeId: 1 }]);
});
