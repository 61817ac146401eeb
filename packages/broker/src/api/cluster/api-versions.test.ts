import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

const broker = new BrokerCluster().broker();
const client = broker.connect();
const { clusterId } = client.call('metadata', { topics: [] });

test.each([
  ['a sound name', 'apache-kafka.java', {}, Errors.NONE],
  ['no name', '', {}, Errors.INVALID_REQUEST],
  ['a name with a space', 'a b', {}, Errors.INVALID_REQUEST],
  ['a name that ends with a dash', 'a-', {}, Errors.INVALID_REQUEST],
  ['this cluster and this node', 'a', { clusterId, nodeId: 1 }, Errors.NONE],
  ['another cluster', 'a', { clusterId: 'another', nodeId: 1 }, Errors.REBOOTSTRAP_REQUIRED],
  ['another node', 'a', { clusterId, nodeId: 2 }, Errors.REBOOTSTRAP_REQUIRED],
  ['a node without a cluster', 'a', { nodeId: 1 }, Errors.INVALID_REQUEST],
])('apiVersions for a client with %s', (_, clientSoftwareName, expected, errorCode) => {
  const response = client.call('apiVersions', { clientSoftwareName, clientSoftwareVersion: '1.0', ...expected });
  expect(response.errorCode).toBe(errorCode);
  expect(response.apiKeys.length > 0).toBe(errorCode === Errors.NONE);
});

test('features with a minimum level of 0 are advertised from version 4 on', () => {
  const names = (version: number) =>
    client
      .call('apiVersions', { clientSoftwareName: 'a', clientSoftwareVersion: '1' }, version)
      .supportedFeatures.map(({ name }) => name);
  expect(names(3)).toEqual(['eligible.leader.replicas.version', 'metadata.version']);
  expect(names(4)).toContain('kraft.version');
});
