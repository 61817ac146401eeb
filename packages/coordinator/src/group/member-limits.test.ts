import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { GroupShardHarness } from '../testing/group-shard-harness.ts';

const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
const JOIN = { sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, protocolType: 'consumer', protocols };
const CONSUMER_JOIN = { memberEpoch: 0, rebalanceTimeoutMs: 1_000, subscribedTopicNames: [], topicPartitions: [] };

function groupCount(shard: GroupShardHarness): number {
  return shard.call('listGroups', { statesFilter: [], typesFilter: [] }).length;
}

test('a shard keeps the newest 10,000 pending member ids, and forgets the groups of older ones', () => {
  const shard = new GroupShardHarness();
  const join = (group: number, memberId = '') => shard.call('joinGroup', { ...JOIN, groupId: `${group}`, memberId });
  const ids = Array.from({ length: 10_001 }, (_, group) => join(group).memberId);
  expect(groupCount(shard)).toBe(10_000);
  expect([join(0, ids[0]).errorCode, join(1, ids[1]).errorCode]).toEqual([Errors.UNKNOWN_MEMBER_ID, Errors.NONE]);
});

test('it keeps fewer of them when their group ids are long', () => {
  const shard = new GroupShardHarness();
  for (let group = 0; group < 200; group++)
    shard.call('joinGroup', { ...JOIN, groupId: `${group}`.padStart(32_000, 'x'), memberId: '' });
  expect(groupCount(shard)).toBe(130);
});

test('pending member ids expire with their own session timeouts', () => {
  const shard = new GroupShardHarness();
  const join = (memberId: string, sessionTimeoutMs = 60_000) =>
    shard.call('joinGroup', { ...JOIN, groupId: 'billing', memberId, sessionTimeoutMs });
  const [long, short] = [join('').memberId, join('', 6_000).memberId];
  shard.advance(6_000);
  expect([join(short).errorCode, join(long).errorCode]).toEqual([Errors.UNKNOWN_MEMBER_ID, Errors.NONE]);
});

test('a long client id gives a member id within the limit', () => {
  const client = { clientId: '😀'.repeat(8_000) };
  const { memberId } = new GroupShardHarness().call(
    'joinGroup',
    { ...JOIN, groupId: 'billing', memberId: '' },
    { client },
  );
  expect(memberId.isWellFormed()).toBe(true);
  expect(Buffer.byteLength(memberId)).toBeLessThanOrEqual(4_096);
});

test('a rejected heartbeat of an unknown member leaves no trace', () => {
  const shard = new GroupShardHarness();
  const member = { groupId: 'billing', memberId: 'm' };
  const rejected = shard.call('consumerGroupHeartbeat', { ...member, memberEpoch: 1 }, { client: { connection: 2 } });
  expect(rejected.errorCode).toBe(Errors.GROUP_ID_NOT_FOUND);
  expect(shard.call('consumerGroupHeartbeat', { ...member, ...CONSUMER_JOIN }).errorCode).toBe(Errors.NONE);
});

test('a stored member whose id is beyond the limit is loaded, and can leave', () => {
  const shard = new GroupShardHarness();
  const member = { groupId: 'billing', memberId: 'x'.repeat(30_000) };
  shard.call('consumerGroupHeartbeat', { ...member, ...CONSUMER_JOIN });
  shard.failOver();
  expect(shard.call('deleteGroup', member).errorCode).toBe(Errors.NON_EMPTY_GROUP);
  expect(shard.call('consumerGroupHeartbeat', { ...member, memberEpoch: -1 }).errorCode).toBe(Errors.NONE);
  expect(shard.call('deleteGroup', member).errorCode).toBe(Errors.NONE);
});
