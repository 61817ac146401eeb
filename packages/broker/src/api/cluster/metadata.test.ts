import { Errors, type TopicId, ZERO_UUID } from '@moldau/core';
import { apis, decodeRequest, encodeResponse, metadataRecord } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { BrokerCluster, CLUSTER_ID } from '../../testing/broker-cluster.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const MISSING = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;

function twoBrokers() {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2] });
  return cluster;
}

/** Returns the names of the topics that the controller has created. */
function serveCreateTopics(cluster: BrokerCluster): string[] {
  const created: string[] = [];
  cluster.forward = ({ apiVersion, request }) => {
    const { topics } = decodeRequest(apis.createTopics, apiVersion, request);
    for (const { name } of topics) {
      created.push(name);
      cluster.controller.createTopic({ id: MISSING, name, replicas: [1] });
    }
    const results = topics.map(({ name }) => ({ name, errorCode: 0, errorMessage: null, topicId: ZERO_UUID }));
    const response = encodeResponse(apis.createTopics, apiVersion, { throttleTimeMs: 0, topics: results });
    return { error: 0, leaderId: 0, response };
  };
  return created;
}

describe('metadata', () => {
  test('returns each topic once, existing ones first', () => {
    const topics = ['missing', 'web', 'web', 'missing'].map((name) => ({ name }));
    const response = twoBrokers().broker(1).connect().call('metadata', { topics, allowAutoTopicCreation: false });
    expect(response.topics.map(({ name }) => name)).toEqual(['web', 'missing']);
    const byId = ['web', 'other', null].map((name) => ({ name, topicId: WEB }));
    expect(twoBrokers().broker(1).connect().call('metadata', { topics: byId }).topics).toHaveLength(1);
  });

  test('advertises the host that the client connected to if none is configured', () => {
    const response = twoBrokers().broker().connect().call('metadata', { topics: null });
    expect(response).toMatchObject({
      clusterId: CLUSTER_ID,
      controllerId: 1,
      brokers: [
        { nodeId: 1, host: 'reached.example', port: 9092 },
        { nodeId: 2, host: 'reached.example', port: 9093 },
      ],
      topics: [{ name: 'web', topicId: WEB, partitions: [{ leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2] }] }],
    });
  });

  test('treats an empty list as all topics in version 0', () => {
    const client = twoBrokers().broker().connect();
    expect(client.call('metadata', { topics: [] }, 0).topics.map(({ name }) => name)).toEqual(['web']);
    expect(client.call('metadata', { topics: [] }, 1).topics).toEqual([]);
  });

  test('returns errors for missing topics, by name and by id, in every version that supports it', () => {
    const client = twoBrokers().broker().connect();
    const send = (version: number, topic: { name: string | null; topicId?: TopicId }) =>
      client.call('metadata', { topics: [topic], allowAutoTopicCreation: false }, version).topics[0];
    expect(send(13, { name: 'missing' })!.errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    expect(send(13, { name: 'no/body' })!.errorCode).toBe(Errors.INVALID_TOPIC_EXCEPTION);
    expect(send(13, { name: null, topicId: WEB })).toMatchObject({ name: 'web', errorCode: Errors.NONE });
    for (const version of [10, 11])
      expect(send(version, { name: null, topicId: WEB })!.errorCode).toBe(Errors.INVALID_REQUEST);
    for (const version of [12, 13])
      expect(send(version, { name: null, topicId: MISSING })!.errorCode).toBe(Errors.UNKNOWN_TOPIC_ID);
  });

  test('auto-creates a missing topic if that is allowed', () => {
    const cluster = twoBrokers();
    const created = serveCreateTopics(cluster);
    const client = cluster.broker().connect();
    const topics = [{ name: 'fresh' }, { name: 'web' }, { name: 'fresh' }];
    const request = { topics, allowAutoTopicCreation: true };
    expect(client.call('metadata', request).topics.map(({ errorCode }) => errorCode)).toEqual([0, 0]);
    expect(created).toEqual(['fresh']);
  });

  test.each([
    [1_000, Errors.UNKNOWN_TOPIC_OR_PARTITION, 0],
    [11_000, Errors.NONE, 1],
  ])('recreates a topic %i ms after its deletion, and reports error %i', (ms, errorCode, partitionCount) => {
    const cluster = twoBrokers();
    const created = serveCreateTopics(cluster);
    cluster.controller.publish(metadataRecord('RemoveTopicRecord', { topicId: WEB }));
    cluster.run(ms);
    const client = cluster.broker().connect();
    const request = { topics: [{ name: 'web' }], allowAutoTopicCreation: true };
    const [first] = client.call('metadata', request, 6).topics;
    expect([first!.errorCode, first!.partitions.length, created]).toEqual([errorCode, partitionCount, ['web']]);
    expect(client.call('metadata', request, 6).topics[0]!.errorCode).toBe(Errors.NONE);
  });
});
