import { Errors, type TopicId } from '@moldau/core';
import { apis, encodeResponse, metadataRecord, type ResponseOf } from '@moldau/kafka-protocol';
import { ResourceType, SHARE_STATE_VERSION, SHARE_VERSION } from '@moldau/metadata';
import { AclResource, Operation } from '@moldau/security';
import { beforeEach, expect, test } from 'vitest';
import { AuthorizingCluster, WEB } from '../../testing/authorizing-cluster.ts';
import { KafkaClient } from '../../testing/kafka-client.ts';
import { MemoryConnection } from '../../testing/memory-connection.ts';
import { produceRequest } from '../../testing/requests.ts';
import { Ack, acquiredIn, GROUP, ShareConsumer } from '../../testing/share-cluster.ts';

const { READ, DESCRIBE, DELETE } = Operation;
const { TOPIC } = AclResource;
const { NONE, TOPIC_AUTHORIZATION_FAILED: DENIED } = Errors;
const OFFSETS = 'AAAAAAAAAAAAAAAAAAAAFA' as TopicId;
const joining = { groupId: GROUP, memberId: 'a', memberEpoch: 0, subscribedTopicNames: ['web'] };

let cluster: AuthorizingCluster;
let client: KafkaClient;
let root: KafkaClient;
let consumer: ShareConsumer;
/** The controller's reason not to raise the feature level. */
let obstacle: string | undefined;

beforeEach(() => {
  cluster = new AuthorizingCluster();
  obstacle = undefined;
  cluster.createTopic({ id: OFFSETS, name: '__consumer_offsets', replicas: [1] });
  cluster.forward = ({ apiVersion }) => {
    const level = (name: string, featureLevel: number) => metadataRecord('FeatureLevelRecord', { name, featureLevel });
    if (!obstacle) cluster.controller.publish(level(SHARE_STATE_VERSION, 1), level(SHARE_VERSION, 2));
    if (!obstacle) cluster.broker().loadMetadata();
    const errorCode = obstacle ? Errors.INVALID_UPDATE_VERSION : NONE;
    const result = { throttleTimeMs: 0, errorCode, errorMessage: obstacle ?? null, results: [] };
    return { error: NONE, leaderId: 0, response: encodeResponse(apis.updateFeatures, apiVersion, result) };
  };
  const earliest = { name: 'share.auto.offset.reset', value: 'earliest' };
  cluster.controller.publish(
    metadataRecord('ConfigRecord', { resourceType: ResourceType.GROUP, resourceName: GROUP, ...earliest }),
  );
  client = cluster.broker().connect();
  consumer = new ShareConsumer(client, 'a', [0]);
  const identity = { principal: 'User:root', roles: [] };
  const connection = Object.assign(new MemoryConnection(cluster.broker().node), { identity });
  cluster.broker().broker.accept(connection, 'CLIENT');
  root = new KafkaClient(connection, (ms) => cluster.run(ms));
  cluster.run(100);
});

test('the first member needs no permission to raise the feature level, and learns which node prevents that', () => {
  cluster.allow(READ, AclResource.GROUP, GROUP);
  expect(client.call('shareGroupHeartbeat', joining).errorCode).toBe(DENIED);
  cluster.allow(DESCRIBE, TOPIC, 'web');
  obstacle = 'an earlier version on node 2 cannot read share groups';
  expect(client.call('shareGroupHeartbeat', joining)).toMatchObject({
    errorCode: Errors.UNSUPPORTED_VERSION,
    errorMessage: expect.stringContaining('node 2'),
  });
  obstacle = undefined;
  expect(client.call('shareGroupHeartbeat', joining).errorCode).toBe(NONE);
});

test('a request cannot multiply its response by repeating a group', () => {
  root.call('shareGroupHeartbeat', joining);
  const request = { groupIds: [GROUP, 'other', GROUP], includeAuthorizedOperations: false };
  expect(root.call('shareGroupDescribe', request).groups.map(({ groupId }) => groupId)).toEqual([GROUP, 'other']);
});

test('a session is authorized for partitions that it no longer names, also while it waits (W16)', () => {
  root.call('shareGroupHeartbeat', joining);
  const revokeGroup = cluster.allow(READ, AclResource.GROUP, GROUP);
  const revokeTopic = cluster.allow(READ, TOPIC, 'web');
  root.call('produce', produceRequest(WEB, ['a']));
  expect(consumer.fetch()).toEqual(['0-0#1']);
  const waitThrough = (revoke: () => void) => {
    client.send('shareFetch', consumer.fetchRequest({ topics: [], maxWaitMs: 10_000 }));
    revoke();
    root.call('produce', produceRequest(WEB, ['secret']));
    cluster.run(20);
    return acquiredIn(client.responses().at(-1)!.response);
  };
  expect(waitThrough(revokeTopic)).toEqual([`partition error ${DENIED}`]);
  expect(consumer.acknowledge([0, 0, Ack.ACCEPT])).toBe(DENIED);
  cluster.allow(READ, TOPIC, 'web');
  expect(consumer.fetch({ topics: [] })).toEqual(['1-1#1']);
  expect(waitThrough(revokeGroup)).toEqual([`error ${Errors.GROUP_AUTHORIZATION_FAILED}`]);
});

test('the admin APIs hide and protect the topics that the client has no permission for', () => {
  const partitions = [{ partitionIndex: 0, startOffset: 0 }];
  const topics = ['pay', 'web'].map((topicName) => ({ topicName, partitions }));
  root.call('alterShareGroupOffsets', { groupId: GROUP, topics });
  for (const operation of [READ, DELETE]) cluster.allow(operation, AclResource.GROUP, GROUP);
  cluster.allow(READ, TOPIC, 'web');
  const described = (named: { topicName: string; partitions: number[] }[] | null) =>
    client.call('describeShareGroupOffsets', { groups: [{ groupId: GROUP, topics: named }] }).groups[0]!.topics;
  expect(described(null)).toMatchObject([{ topicName: 'web' }]);
  expect(described([{ topicName: 'pay', partitions: [0] }])[0]!.partitions).toMatchObject([
    { errorCode: DENIED, startOffset: -1, lag: -1 },
  ]);
  const { responses } = client.call('alterShareGroupOffsets', { groupId: GROUP, topics });
  expect(responses.map(({ partitions }) => partitions[0]!.errorCode)).toEqual([DENIED, NONE]);
  const deleted = client.call('deleteShareGroupOffsets', { groupId: GROUP, topics });
  expect(deleted.responses.map(({ errorCode }) => errorCode)).toEqual([DENIED, NONE]);
  root.call('shareGroupHeartbeat', { ...joining, subscribedTopicNames: ['pay'] });
  const { groups } = client.call('shareGroupDescribe', { groupIds: [GROUP], includeAuthorizedOperations: false });
  expect(groups).toMatchObject([{ errorCode: DENIED, members: [] }]);
});

test('a fetch counts against consumer_byte_rate, and acquires nothing far beyond it', () => {
  root.call('shareGroupHeartbeat', joining);
  const entity = [{ entityType: 'client-id', entityName: 'test' }];
  cluster.controller.publish(
    metadataRecord('ClientQuotaRecord', { entity, key: 'consumer_byte_rate', value: 1000, remove: false }),
  );
  for (let i = 0; i < 2; i++) root.call('produce', produceRequest(WEB, ['x'.repeat(100_000)]));
  const fetchAs = (memberId: string): ResponseOf<'shareFetch'> => {
    const identity = { principal: 'User:root', roles: [] };
    const connection = Object.assign(new MemoryConnection(cluster.broker().node), { identity });
    cluster.broker().broker.accept(connection, 'CLIENT');
    const own = new KafkaClient(connection, (ms) => cluster.run(ms));
    return own.call('shareFetch', new ShareConsumer(own, memberId, [0]).fetchRequest());
  };
  const first = fetchAs('a');
  expect([acquiredIn(first), first.throttleTimeMs > 0]).toEqual([['0-0#1'], true]);
  expect(acquiredIn(fetchAs('b'))).toEqual([]);
});
