// The work for requests that clients repeat. A real broker serves them in virtual time.
import { ReplicatedMachineHost, type TopicId } from '@moldau/core';
import { type ApiName, groupRecords, type RequestInputOf } from '@moldau/kafka-protocol';
import { ResourceType } from '@moldau/metadata';
import { ByteWriter } from '@moldau/records';
import { expect, type MockInstance, test, vi } from 'vitest';
import { OFFSETS_TOPIC } from '../../packages/broker/src/coordination/groups/group-coordinator.ts';
import { TRANSACTIONS_TOPIC } from '../../packages/broker/src/coordination/transactions/transaction-coordinator.ts';
import { BrokerCluster } from '../../packages/broker/src/testing/broker-cluster.ts';
import { OffsetMap } from '../../packages/coordinator/src/group/offset-map.ts';

const NARROW = { id: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, name: 'narrow', replicas: [1], partitions: 1 };
const WIDE = { id: 'AAAAAAAAAAAAAAAAAAAADA' as TopicId, name: 'wide', replicas: [1], partitions: 250 };
const OFFSETS = { id: 'AAAAAAAAAAAAAAAAAAAAEA' as TopicId, name: OFFSETS_TOPIC, replicas: [1] };
const TRANSACTIONS = { id: 'AAAAAAAAAAAAAAAAAAAAFA' as TopicId, name: TRANSACTIONS_TOPIC, replicas: [1] };
type Topic = typeof WIDE;

const cluster = new BrokerCluster();
for (const topic of [NARROW, WIDE, OFFSETS, TRANSACTIONS]) cluster.createTopic(topic);
cluster.run(100);
const { broker } = cluster.broker();
const client = cluster.broker().connect();

/** Sends a request twice, and returns how often the broker calls the spied method for the second one. */
function callsFor<Name extends ApiName>(spy: MockInstance, name: Name, request: RequestInputOf<Name>): number {
  client.call(name, request);
  client.send(name, request);
  spy.mockClear(); // The client has encoded its request, and the broker has not received it yet.
  const responses = client.responses().length;
  cluster.run(5);
  const { length } = spy.mock.calls;
  expect(client.responses()).toHaveLength(responses + 1);
  return length;
}

const indexesOf = ({ partitions }: Topic) => Array.from({ length: partitions }, (_, index) => index);

test('ApiVersions neither sorts nor encodes the list of APIs again', () => {
  const request = { clientSoftwareName: 'a', clientSoftwareVersion: '1' };
  const { finalizedFeatures } = client.call('apiVersions', request);
  // These are the error code, and two levels of each finalized feature.
  expect(callsFor(vi.spyOn(ByteWriter.prototype, 'int16'), 'apiVersions', request)).toBe(
    1 + 2 * finalizedFeatures.length,
  );
  expect(callsFor(vi.spyOn(Array.prototype, 'sort'), 'apiVersions', request)).toBe(0);
});

test.each(['metadata', 'describeTopicPartitions'] as const)('%s does no work for each unchanged partition', (api) => {
  for (const spy of [vi.spyOn(ByteWriter.prototype, 'int32'), vi.spyOn(broker.image.brokers, 'get')]) {
    const calls = ({ name }: Topic) => callsFor(spy, api, { topics: [{ name }] });
    expect(calls(WIDE)).toBe(calls(NARROW));
  }
});

test.each([
  ['a topic', ResourceType.TOPIC, WIDE.name, 1],
  ['the broker', ResourceType.BROKER, '1', 0],
])('DescribeConfigs does no work for each unchanged config of %s', (_, resourceType, resourceName, lookups) => {
  const request = { resources: [{ resourceType, resourceName, configurationKeys: null }], includeSynonyms: true };
  expect(callsFor(vi.spyOn(broker.image.configs, 'of'), 'describeConfigs', request)).toBe(lookups);
  // The only string that it encodes is the name of the resource.
  expect(callsFor(vi.spyOn(ByteWriter.prototype, 'text'), 'describeConfigs', request)).toBe(1);
});

test.each(['named', 'all'])('OffsetFetch for %s partitions does not look up the group for each', (which) => {
  const calls = (spy: MockInstance, topic: Topic) => {
    const [groupId, topicId, partitionIndexes] = [`${topic.name}-readers`, topic.id, indexesOf(topic)];
    client.call('offsetCommit', commitOf(groupId, topic));
    const request = {
      groups: [{ groupId, topics: which === 'all' ? null : [{ topicId, partitionIndexes }] }],
      requireStable: true,
    };
    expect(client.call('offsetFetch', request).groups[0]!.topics[0]!.partitions).toMatchObject(
      partitionIndexes.map(() => ({ committedOffset: 7 })),
    );
    return callsFor(spy, 'offsetFetch', request);
  };
  for (const spy of [vi.spyOn(OffsetMap.prototype, 'get'), vi.spyOn(ByteWriter.prototype, 'text')])
    expect(calls(spy, WIDE)).toBe(calls(spy, NARROW));
});

test('ListOffsets sets no timer for a partition without followers', () => {
  const partitions = indexesOf(WIDE).map((partitionIndex) => ({ partitionIndex, timestamp: -1 }));
  const request = { replicaId: -1, topics: [{ name: WIDE.name, partitions }] };
  expect(callsFor(vi.spyOn(broker.scheduler, 'after'), 'listOffsets', request)).toBe(0);
});

test('ListOffsets neither collects its partitions in a set nor pauses while it encodes them', () => {
  const calls = (spy: MockInstance, topic: Topic) => {
    const partitions = indexesOf(topic).map((partitionIndex) => ({ partitionIndex, timestamp: -2 }));
    return callsFor(spy, 'listOffsets', { replicaId: -1, topics: [{ name: topic.name, partitions }] });
  };
  for (const spy of [vi.spyOn(Set.prototype, 'add'), vi.spyOn(broker.requestScheduler, 'schedule')])
    expect(calls(spy, WIDE)).toBe(calls(spy, NARROW));
});

/** Returns a request that commits an offset for each partition. */
function commitOf(groupId: string, topic: Topic): RequestInputOf<'offsetCommit'> {
  const partitions = indexesOf(topic).map((partitionIndex) => ({
    partitionIndex,
    committedOffset: 7,
    committedMetadata: '',
  }));
  return { groupId, memberId: '', topics: [{ topicId: topic.id, partitions }] };
}

test('OffsetCommit builds its records without walking their schema', () => {
  expect(callsFor(vi.spyOn(groupRecords, 'make'), 'offsetCommit', commitOf('committing', WIDE))).toBe(0);
});

test('queries of groups and transactions bypass the queue of decisions, and sort nothing that is in order', () => {
  const [simple, groupId] = ['simple', 'described'];
  client.call('offsetCommit', commitOf(simple, WIDE));
  const member = { groupId, memberId: WIDE.id, rebalanceTimeoutMs: 30_000, subscribedTopicNames: [WIDE.name] };
  client.call('consumerGroupHeartbeat', { ...member, memberEpoch: 0, topicPartitions: [] });
  const describe = { groupIds: [groupId], includeAuthorizedOperations: false };
  const { assignment } = client.call('consumerGroupDescribe', describe).groups[0]!.members[0]!;
  expect(assignment.topicPartitions).toMatchObject([{ topicName: WIDE.name, partitions: indexesOf(WIDE) }]);
  expect(broker.transactions.coordinator.shards.serving()).toHaveLength(1);
  for (const spy of [vi.spyOn(ReplicatedMachineHost.prototype, 'submit'), vi.spyOn(Array.prototype, 'sort')])
    expect({
      listGroups: callsFor(spy, 'listGroups', {}),
      describeGroups: callsFor(spy, 'describeGroups', { groups: [simple] }),
      consumerGroupDescribe: callsFor(spy, 'consumerGroupDescribe', describe),
      offsetFetch: callsFor(spy, 'offsetFetch', { groups: [{ groupId: simple, topics: null }] }),
      listTransactions: callsFor(spy, 'listTransactions', { stateFilters: [], producerIdFilters: [] }),
    }).toEqual({ listGroups: 0, describeGroups: 0, consumerGroupDescribe: 0, offsetFetch: 0, listTransactions: 0 });
});
