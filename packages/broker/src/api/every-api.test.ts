import { Errors, type TopicId } from '@moldau/core';
import { type ApiName, apis, completed } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';

const cluster = new BrokerCluster({ brokers: 2 });
cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, name: 'web', replicas: [1, 2], partitions: 2 });
const client = cluster.broker().connect();
const nameByKey = new Map(Object.entries(apis).map(([name, { key }]) => [key, name as ApiName]));
const advertised = client.call('apiVersions', {}, 2).apiKeys.map(({ apiKey, maxVersion }) => {
  return [nameByKey.get(apiKey)!, apis[nameByKey.get(apiKey)!].versions.min, maxVersion] as const;
});

describe('what ApiVersions advertises', () => {
  // The controller rejects everything, so this also covers error responses, where fields are easily forgotten.
  test.each(advertised)('%s responds in every version from %i to %i', (name, min, max) => {
    const { fields } = apis[name].request;
    const given = name === 'produce' ? { acks: 1 } : {};
    for (let version = min; version <= max; version++) {
      expect(client.call(name, completed(fields, given) as never, version), `version ${version}`).toBeDefined();
    }
  });

  test('begins with Produce 0, without which old clients built on librdkafka leave (KAFKA-18659)', () => {
    const { errorCode, apiKeys } = client.call(
      'apiVersions',
      { clientSoftwareName: 'a', clientSoftwareVersion: '1' },
      3,
    );
    expect(errorCode).toBe(Errors.NONE);
    expect(apiKeys.find(({ apiKey }) => apiKey === 0)).toMatchObject({ minVersion: 0, maxVersion: 13 });
  });
});
