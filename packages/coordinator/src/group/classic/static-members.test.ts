import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { ClassicGroupHarness, range } from '../../testing/classic-group-harness.ts';

const one = { groupInstanceId: 'one' };
const two = { groupInstanceId: 'two' };

test('a restart causes no rebalance, and the new member id survives a failover', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair([one, two]);
  const { reply } = group.join(two);
  const id = reply!.memberId;
  expect(id).toMatch(/^two-/);
  expect(reply).toMatchObject({ generationId: generation, leader, members: [], skipAssignment: false });
  group.failOver();
  expect(group.sync(id, generation, {}, 'two').reply).toMatchObject({ assignment: Buffer.from('one') });
  expect(group.heartbeat(follower, generation, 'two')).toBe(Errors.FENCED_INSTANCE_ID);
  expect([group.heartbeat(id, generation, 'two'), group.heartbeat(leader, generation, 'one')]).toEqual([0, 0]);
});

test('a restarted leader skips the assignment', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair([one, two]);
  const { reply } = group.join(one);
  expect(reply).toMatchObject({ generationId: generation, leader: reply!.memberId, skipAssignment: true });
  expect(reply!.members.map(({ memberId }) => memberId)).toEqual([reply!.memberId, follower]);
  // It would recompute the assignment if it knew that it leads.
  const older = group.join({ ...one, version: 8 }).reply!;
  expect(older.leader).toBe(reply!.memberId);
  expect(older.members).toEqual([]);
  expect([leader, reply!.memberId]).not.toContain(older.memberId);
  expect(group.state).toBe('Stable');
});

test('a restart with other topics causes a rebalance', () => {
  const group = new ClassicGroupHarness();
  const { leader, generation } = group.pair([one, two]);
  const { reply } = group.join({ ...two, protocols: [range('other')] });
  expect(reply).toBeUndefined();
  expect(group.heartbeat(leader, generation, 'one')).toBe(Errors.REBALANCE_IN_PROGRESS);
});

test('a restart before the assignment is made causes another rebalance', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair([one, two]);
  group.join({ ...one, memberId: leader });
  const former = group.join({ ...two, memberId: follower });
  expect(former.reply).toMatchObject({ generationId: generation + 1 });
  const again = group.join(two);
  expect(group.sync(leader, generation + 1, { [follower]: 'lost' }, 'one').reply?.errorCode).toBe(27);
  const members = group.join({ ...one, memberId: leader }).reply!.members;
  expect(again.reply).toMatchObject({ generationId: generation + 2 });
  expect(members.map(({ memberId }) => memberId)).toEqual([leader, again.reply!.memberId]);
});

test('of two members with one instance id, the earlier is fenced', () => {
  const group = new ClassicGroupHarness({ 'group.initial.rebalance.delay.ms': 100 });
  const earlier = group.join(one);
  const later = group.join(one);
  expect(earlier.reply?.errorCode).toBe(Errors.FENCED_INSTANCE_ID);
  group.advance(100);
  expect(later.reply?.members).toHaveLength(1);
});

test('an administrator removes a static member by its instance id', () => {
  const group = new ClassicGroupHarness();
  const { leader } = group.pair([one, two]);
  expect(group.leave('', 'two')).toBe(0);
  expect(group.join({ ...one, memberId: leader }).reply?.members).toHaveLength(1);
});

test('a full group accepts a restarted static member', () => {
  const group = new ClassicGroupHarness({ 'group.max.size': 2 });
  group.pair([one, two]);
  expect(group.join(two).reply?.errorCode).toBe(0);
  expect(group.join({ groupInstanceId: 'three' }).reply?.errorCode).toBe(Errors.GROUP_MAX_SIZE_REACHED);
});
