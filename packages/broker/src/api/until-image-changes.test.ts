// Each test makes the broker keep a response, then changes the cluster and repeats the request.
import { Errors, type TopicId } from '@moldau/core';
import { apis, metadataRecord } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { AclResource, Operation } from '@moldau/security';
import { describe, expect, test } from 'vitest';
import { AuthorizingCluster, PAY, WEB } from '../testing/authorizing-cluster.ts';
import { BrokerCluster } from '../testing/broker-cluster.ts';

const NEW_WEB = 'AAAAAAAAAAAAAAAAAAAAEA' as TopicId;

function twoBrokers(partitions = 1) {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2], partitions });
  return { cluster, client: cluster.broker().connect() };
}

describe.each(['metadata', 'describeTopicPartitions'] as const)('%s', (api) => {
  const request = { topics: [{ name: 'web' }] };

  test('follows an election, a fenced broker and a topic that is created again', () => {
    const { cluster, client } = twoBrokers();
    const web = () => client.call(api, request).topics[0]!;
    expect(web().partitions).toMatchObject([{ leaderId: 1, offlineReplicas: [] }]);
    cluster.elect(WEB, 0, 2);
    expect(web().partitions).toMatchObject([{ leaderId: 2, offlineReplicas: [] }]);
    cluster.elect(WEB, 0, 1);
    expect(web().partitions).toMatchObject([{ leaderId: 1, offlineReplicas: [] }]);

    // This record changes no partition. The fake controller would unfence the broker at its next heartbeat.
    const { heartbeat } = cluster;
    cluster.heartbeat = (beat) => heartbeat({ ...beat, metadataOffset: 0 });
    const { epoch } = cluster.controller.image.brokers.get(2 as never)!;
    cluster.controller.publish(metadataRecord('FenceBrokerRecord', { id: 2, epoch }));
    cluster.run(5);
    expect(web().partitions).toMatchObject([{ leaderId: 1, offlineReplicas: [2] }]);

    cluster.controller.publish(metadataRecord('RemoveTopicRecord', { topicId: WEB }));
    cluster.createTopic({ id: NEW_WEB, name: 'web', replicas: [1], partitions: 2 });
    expect(web()).toMatchObject({ topicId: NEW_WEB, partitions: [{ replicaNodes: [1] }, { replicaNodes: [1] }] });
  });

  test('follows the ACLs', () => {
    const cluster = new AuthorizingCluster();
    const client = cluster.broker().connect();
    const visible = () =>
      client.call(api, { topics: (api === 'metadata' ? null : []) as [] }).topics.map(({ topicId }) => topicId);
    const revoke = cluster.allow(Operation.DESCRIBE, AclResource.TOPIC, 'web');
    expect([visible(), visible()]).toEqual([[WEB], [WEB]]);
    cluster.allow(Operation.DESCRIBE, AclResource.TOPIC, 'pay');
    revoke();
    expect(visible()).toEqual([PAY]);
    expect(client.call(api, request).topics).toMatchObject([
      { errorCode: Errors.TOPIC_AUTHORIZATION_FAILED, partitions: [] },
    ]);
  });
});

test('Metadata is the same in each version, whichever requests came before', () => {
  const { client } = twoBrokers(3);
  for (let version = 0; version <= apis.metadata.versions.max; version++) {
    if (version >= 8) client.call('metadata', { topics: null, includeTopicAuthorizedOperations: true }, version);
    const request = { topics: [{ name: 'web' }] };
    const first = twoBrokers(3).client.call('metadata', request, version);
    expect([client.call('metadata', request, version), client.call('metadata', request, version)]).toEqual([
      first,
      first,
    ]);
  }
});

test('a page with a part of a topic neither uses nor replaces the description of the whole', () => {
  const { client } = twoBrokers(3);
  const page = (responsePartitionLimit: number) =>
    client.call('describeTopicPartitions', { topics: [], responsePartitionLimit }).topics[0]!.partitions.length;
  expect([page(2), page(3), page(1), page(3)]).toEqual([2, 3, 1, 3]);
});

test('DescribeConfigs follows the settings of the cluster, the broker and the topic', () => {
  const { cluster, client } = twoBrokers();
  const resources = [
    { resourceType: ResourceType.TOPIC, resourceName: 'web', configurationKeys: null },
    { resourceType: ResourceType.BROKER, resourceName: '1', configurationKeys: null },
    { resourceType: ResourceType.BROKER, resourceName: '', configurationKeys: null },
  ];
  const after = (resourceType: number, resourceName: string, name: string, value: string | null) => {
    cluster.controller.publish(metadataRecord('ConfigRecord', { resourceType, resourceName, name, value }));
    cluster.run(5);
    const { results } = client.call('describeConfigs', { resources });
    return results.map(({ configs }) => configs.find(({ name }) => /^(log\.)?retention\.ms$/.test(name))?.value);
  };
  expect(after(ResourceType.BROKER, '', 'log.retention.ms', '1')).toEqual(['1', '1', '1']);
  expect(after(ResourceType.BROKER, '1', 'log.retention.ms', '2')).toEqual(['2', '2', '1']);
  expect(after(ResourceType.TOPIC, 'web', 'retention.ms', '3')).toEqual(['3', '2', '1']);
  expect(after(ResourceType.TOPIC, 'web', 'retention.ms', null)).toEqual(['2', '2', '1']);
});

test('DescribeConfigs gives synonyms and documentation only to the requests that want them', () => {
  const { client } = twoBrokers();
  const resources = [{ resourceType: ResourceType.TOPIC, resourceName: 'web', configurationKeys: null }];
  for (const includeSynonyms of [false, true])
    for (const includeDocumentation of [true, false]) {
      const { results } = client.call('describeConfigs', { resources, includeSynonyms, includeDocumentation });
      const { synonyms, documentation } = results[0]!.configs[0]!;
      expect([synonyms.length > 0, documentation !== null]).toEqual([includeSynonyms, includeDocumentation]);
    }
});

test('ApiVersions follows the finalized features', () => {
  const { cluster, client } = twoBrokers();
  const name = 'eligible.leader.replicas.version';
  const after = (featureLevel: number) => {
    cluster.controller.publish(metadataRecord('FeatureLevelRecord', { name, featureLevel }));
    cluster.run(5);
    const { finalizedFeatures } = client.call('apiVersions', { clientSoftwareName: 'a', clientSoftwareVersion: '1' });
    return finalizedFeatures.find((feature) => feature.name === name)?.maxVersionLevel;
  };
  expect([after(1), after(0)]).toEqual([1, undefined]);
});
