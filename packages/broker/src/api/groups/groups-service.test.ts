import { Errors, type TopicId } from '@moldau/core';
import { writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import { methods } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { OFFSETS_TOPIC } from '../../coordination/groups/group-coordinator.ts';
import { BrokerCluster } from '../../testing/broker-cluster.ts';

const web = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const offsets = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const PARTITIONS = 4;
const { Groups } = methods;

/** Two brokers, of which the first coordinates all groups. */
function withGroups(): BrokerCluster {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: web, name: 'web', replicas: [1], partitions: 2 });
  cluster.createTopic({ id: offsets, name: OFFSETS_TOPIC, replicas: [1, 2], partitions: PARTITIONS });
  for (let partition = 0; partition < PARTITIONS; partition++) cluster.elect(offsets, partition, 1);
  cluster.run(100);
  return cluster;
}

test('offsets are committed, fetched and deleted', () => {
  const cluster = withGroups();
  const broker = cluster.broker(1);
  const topicPartitions = [0, 1].map((partition) => ({ topic: 'web', partition }));
  const committed = topicPartitions.map((topicPartition, index) => ({
    ...topicPartition,
    offset: 7 + index,
    metadata: `note ${index}`,
  }));
  const read = () => broker.call(Groups.FetchOffsets, { groups: ['billing'], requireStable: false }).groups;
  const unknown = { topic: 'gone', partition: 0, offset: 1, metadata: '' };
  expect(
    broker.call(Groups.CommitOffsets, { group: 'billing', offsets: [...committed, unknown], retentionMs: 0 }),
  ).toEqual({
    error: Errors.NONE,
    partitions: [
      ...topicPartitions.map((topicPartition) => ({ ...topicPartition, error: Errors.NONE })),
      { topic: 'gone', partition: 0, error: Errors.UNKNOWN_TOPIC_ID },
    ],
  });
  expect(read()).toMatchObject([{ group: 'billing', error: Errors.NONE, offsets: committed }]);
  const deleted = broker.call(Groups.DeleteOffsets, { group: 'billing', partitions: topicPartitions.slice(1) });
  expect(deleted).toEqual({ error: Errors.NONE, partitions: [{ ...topicPartitions[1], error: Errors.NONE }] });
  expect(read()).toMatchObject([{ offsets: committed.slice(0, 1) }]);
});

test('only the coordinator knows a group, and any broker knows the coordinator', () => {
  const cluster = withGroups();
  const [first, second] = [cluster.broker(1), cluster.broker(2)];
  const { coordinators } = second.call(Groups.FindCoordinators, { groups: ['billing', 'mail'], transactionalIds: [] });
  expect(coordinators.map(({ group, error, broker }) => [group, error, broker])).toEqual([
    ['billing', Errors.NONE, 1],
    ['mail', Errors.NONE, 1],
  ]);
  const offset = { topic: 'web', partition: 0, offset: 1, metadata: '' };
  const committed = second.call(Groups.CommitOffsets, { group: 'billing', offsets: [offset], retentionMs: 0 });
  expect(committed.partitions).toMatchObject([{ error: Errors.NOT_COORDINATOR }]);
  first.call(Groups.CommitOffsets, { group: 'billing', offsets: [offset], retentionMs: 0 });
  expect(first.call(Groups.List, { states: ['empty'], types: ['classic'] }).groups).toEqual([
    { group: 'billing', type: 'classic', state: 'Empty', protocolType: '' },
  ]);
  expect(first.call(Groups.List, { states: ['stable'], types: [] }).groups).toEqual([]);
  expect(second.call(Groups.List, { states: [], types: [] }).groups).toEqual([]);
  expect(first.call(Groups.Delete, { groups: ['billing', 'mail'], discardsDeadLetters: false }).groups).toEqual([
    { group: 'billing', error: Errors.NONE },
    { group: 'mail', error: Errors.GROUP_ID_NOT_FOUND },
  ]);
});

test('members of a classic group are described with their assignments', () => {
  const cluster = withGroups();
  const member = cluster.broker(1).connect();
  const identity = { groupId: 'billing', groupInstanceId: 'one' };
  const { memberId, generationId } = member.call('joinGroup', {
    ...identity,
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 10_000,
    memberId: '',
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: writeSubscription({ topics: ['web'] }, 3) }],
  });
  const assignedPartitions = [{ topic: 'web', partitions: [0, 1] }];
  member.call('syncGroup', {
    ...identity,
    memberId,
    generationId,
    protocolType: 'consumer',
    protocolName: 'range',
    assignments: [{ memberId, assignment: writeAssignment({ assignedPartitions }, 3) }],
  });
  expect(cluster.broker(1).call(Groups.Describe, { groups: ['mail', 'billing'] }).groups).toMatchObject([
    { group: 'mail', error: Errors.GROUP_ID_NOT_FOUND },
    {
      group: 'billing',
      error: Errors.NONE,
      type: 'classic',
      state: 'Stable',
      protocolType: 'consumer',
      assignor: 'range',
      members: [{ id: memberId, instanceId: 'one', assignment: assignedPartitions }],
    },
  ]);
});

test('groups are described while commits are in flight', () => {
  const cluster = withGroups();
  const broker = cluster.broker(1);
  const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
  const topics = [{ name: 'web', partitions }];
  broker.connect().send('offsetCommit', { groupId: 'billing', memberId: '', topics }, 9);
  // Unknown groups need a second request, and some share their coordinator with the commit.
  const groups = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
  const { groups: described } = broker.call(Groups.Describe, { groups });
  expect(described.map(({ error }) => error)).toEqual(groups.map(() => Errors.GROUP_ID_NOT_FOUND));
});
