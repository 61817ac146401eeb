import { Errors } from '@moldau/core';
import { expect, test } from 'vitest';
import { ClassicGroupHarness, REBALANCE_MS, SESSION_MS, sticky } from '../../testing/classic-group-harness.ts';

test('a new group waits for the initial rebalance delay, which each new member extends', () => {
  const group = new ClassicGroupHarness({ 'group.initial.rebalance.delay.ms': 3_000 });
  const first = group.enter();
  group.advance(2_000);
  const second = group.enter();
  group.advance(2_999);
  expect(first.joined.reply).toBeUndefined();
  group.advance(1);
  expect(first.joined.reply?.members).toHaveLength(2);
  expect(second.joined.reply).toMatchObject({ generationId: 1, leader: first.id });
});

test('the initial delay ends at the rebalance timeout, however many members still arrive', () => {
  const group = new ClassicGroupHarness({ 'group.initial.rebalance.delay.ms': 3_000 });
  const { joined } = group.enter({ rebalanceTimeoutMs: 5_000 });
  for (let i = 0; i < 5; i++) {
    expect(joined.reply).toBeUndefined();
    group.advance(1_000);
    group.enter({ rebalanceTimeoutMs: 5_000 });
  }
  expect(joined.reply?.members).toHaveLength(5);
});

test('a member that does not rejoin in time is removed, unless it is static', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair([{ groupInstanceId: 'one' }, {}]);
  const { id, joined } = group.enter();
  for (let passed = 0; passed < REBALANCE_MS; passed += 1_000) {
    expect(joined.reply).toBeUndefined();
    for (const member of [leader, follower]) group.heartbeat(member, generation);
    group.advance(1_000);
  }
  expect(joined.reply).toMatchObject({ leader: id, members: [{ memberId: leader }, { memberId: id }] });
  expect(group.heartbeat(follower, generation)).toBe(Errors.UNKNOWN_MEMBER_ID);
});

test('a join phase continues while no member has joined', () => {
  const group = new ClassicGroupHarness();
  const overrides = { groupInstanceId: 'one', sessionTimeoutMs: 10 * REBALANCE_MS };
  const { leader, follower, generation } = group.pair([overrides, {}]);
  group.leave(follower);
  group.advance(REBALANCE_MS + 1);
  expect(group.state).toBe('PreparingRebalance');
  expect(group.join({ ...overrides, memberId: leader }).reply).toMatchObject({ generationId: generation + 1 });
});

test('a member that never sends SyncGroup is removed', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair();
  for (const memberId of [leader, follower]) group.join({ memberId, protocols: [...group.protocols, sticky] });
  const next = generation + 1;
  const waiting = group.sync(leader, next, { [leader]: 'all' });
  expect(waiting.reply?.errorCode).toBe(0);
  for (let passed = 0; passed < REBALANCE_MS; passed += 5_000) {
    expect([group.heartbeat(follower, next), group.heartbeat(leader, next)]).toEqual([0, 0]);
    group.advance(5_000);
  }
  expect(group.heartbeat(follower, next)).toBe(Errors.UNKNOWN_MEMBER_ID);
  expect(group.heartbeat(leader, next)).toBe(Errors.REBALANCE_IN_PROGRESS);
});

test('a session expires without heartbeats, and an offset commit renews it', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair();
  for (let passed = 0; passed < 3 * SESSION_MS; passed += SESSION_MS / 2) {
    group.commit(leader, generation);
    group.advance(SESSION_MS / 2);
  }
  expect(group.commit(follower, generation)).toBe(Errors.UNKNOWN_MEMBER_ID);
  expect(group.heartbeat(leader, generation)).toBe(Errors.REBALANCE_IN_PROGRESS);
  group.advance(SESSION_MS);
  expect(group.state).toBe('Empty');
});

test('a first JoinGroup that waits for five minutes times out', () => {
  const group = new ClassicGroupHarness();
  const { leader, generation } = group.pair([{ rebalanceTimeoutMs: 400_000 }, {}]);
  const { joined } = group.enter({ rebalanceTimeoutMs: 400_000 });
  for (let passed = 0; passed < 300_000; passed += 5_000) {
    expect([group.heartbeat(leader, generation), joined.reply]).toEqual([Errors.REBALANCE_IN_PROGRESS, undefined]);
    group.advance(5_000);
  }
  expect(joined.reply?.errorCode).toBe(Errors.UNKNOWN_MEMBER_ID);
});

test('a pending member id delays the join phase until it expires', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair();
  group.join();
  group.leave(follower);
  const again = group.join({ memberId: leader });
  group.advance(SESSION_MS - 1);
  expect(again.reply).toBeUndefined();
  group.advance(1);
  expect(again.reply).toMatchObject({ generationId: generation + 1 });
});

test('after a failover each member has a whole session to come back', () => {
  const group = new ClassicGroupHarness();
  const { leader, generation } = group.pair();
  group.advance(SESSION_MS - 1);
  group.failOver();
  group.advance(SESSION_MS - 1);
  expect(group.heartbeat(leader, generation)).toBe(0);
  group.advance(1);
  expect(group.heartbeat(leader, generation)).toBe(Errors.REBALANCE_IN_PROGRESS);
});

test('a group does not change while appends fail', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair();
  group.rejectsAppends = true;
  const waiting = [leader, follower].map((memberId) =>
    group.join({ memberId, protocols: [...group.protocols, sticky] }),
  );
  group.advance(1_000);
  expect(waiting.map(({ reply }) => reply)).toEqual([undefined, undefined]);
  expect(group.commit(leader, generation)).toBeUndefined();
  group.rejectsAppends = false;
  group.advance(100);
  expect(waiting.map(({ reply }) => reply?.generationId)).toEqual([generation + 1, generation + 1]);

  const synced = group.sync(follower, generation + 1);
  group.rejectsAppends = true;
  expect(group.sync(leader, generation + 1, { [follower]: 'new' }).reply).toBeUndefined();
  expect([synced.reply, group.state]).toEqual([undefined, 'CompletingRebalance']);
  group.rejectsAppends = false;
  group.sync(leader, generation + 1, { [follower]: 'new' });
  expect(synced.reply).toMatchObject({ assignment: Buffer.from('new') });
});

test('a leader that dies after its assignment failed to append is removed', () => {
  const group = new ClassicGroupHarness();
  const { id } = group.enter();
  group.rejectsAppends = true;
  expect(group.sync(id, 1, { [id]: 'all' }).reply).toBeUndefined();
  group.rejectsAppends = false;
  group.advance(SESSION_MS);
  expect(group.state).toBe('Empty');
});

test('an idle group needs one tick per session timeout', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair();
  const deadlines = new Set<number | undefined>();
  for (let passed = 0; passed < 10 * SESSION_MS; passed += 1_000) {
    for (const member of [leader, follower]) group.heartbeat(member, generation);
    group.advance(1_000);
    deadlines.add(group.shard.nextDeadline());
  }
  expect(group.state).toBe('Stable');
  expect(deadlines.size).toBeLessThan(13);
});
