import { Errors } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { ClassicGroupHarness, type Joining, sticky } from '../../testing/classic-group-harness.ts';

test('two members join, sync and leave', () => {
  const group = new ClassicGroupHarness();
  const first = group.enter({ client: { clientId: 'app' } });
  expect(first.id).toMatch(/^app-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
  expect(first.joined.reply).toMatchObject({ generationId: 1, leader: first.id, protocolName: 'range' });
  expect(group.sync(first.id, 1, { [first.id]: 'all' }).reply).toMatchObject({ assignment: Buffer.from('all') });
  expect([group.heartbeat(first.id, 1), group.state]).toEqual([0, 'Stable']);

  const second = group.enter();
  expect(second.joined.reply).toBeUndefined();
  expect(group.heartbeat(first.id, 1)).toBe(Errors.REBALANCE_IN_PROGRESS);
  const again = group.join({ memberId: first.id });
  expect(again.reply?.members.map(({ memberId }) => memberId)).toEqual([first.id, second.id]);
  expect(second.joined.reply).toMatchObject({ generationId: 2, leader: first.id, members: [] });

  const waiting = group.sync(second.id, 2);
  expect(waiting.reply).toBeUndefined();
  expect(group.state).toBe('CompletingRebalance');
  group.sync(first.id, 2, { [first.id]: 'zero', [second.id]: 'one' });
  expect(waiting.reply).toMatchObject({ errorCode: 0, assignment: Buffer.from('one') });
  expect(group.call('describeGroup', { groupId: 'g' })).toMatchObject({
    groupState: 'Stable',
    protocolType: 'consumer',
    protocolData: 'range',
    members: [{ memberAssignment: Buffer.from('zero') }, { memberAssignment: Buffer.from('one') }],
  });

  expect(group.leave(second.id)).toBe(0);
  expect(group.join({ memberId: first.id }).reply).toMatchObject({
    generationId: 3,
    members: [{ memberId: first.id }],
  });
  expect([group.leave(first.id), group.state]).toEqual([0, 'Empty']);
});

test('a coordinator failover keeps the generation', () => {
  const group = new ClassicGroupHarness();
  const { leader, follower, generation } = group.pair();
  group.failOver();
  expect([group.heartbeat(leader, generation), group.heartbeat(follower, generation), group.state]).toEqual([
    0,
    0,
    'Stable',
  ]);
  expect(group.sync(follower, generation).reply).toMatchObject({ assignment: Buffer.from('one') });

  group.enter();
  for (const memberId of [leader, follower]) group.join({ memberId });
  const next = generation + 1;
  group.failOver(); // The leader has not sent the assignment yet.
  expect(group.state).toBe('CompletingRebalance');
  const waiting = group.sync(follower, next);
  expect(group.sync(leader, next, { [follower]: 'two' }).reply).toMatchObject({ errorCode: 0 });
  expect(waiting.reply).toMatchObject({ assignment: Buffer.from('two') });
});

test('a group with only empty assignments is stable, also after a failover', () => {
  const group = new ClassicGroupHarness();
  const { id } = group.enter();
  group.sync(id, 1);
  group.failOver();
  expect(group.state).toBe('Stable');
});

describe('rejected requests and their errors', () => {
  const { UNKNOWN_MEMBER_ID, INCONSISTENT_GROUP_PROTOCOL, ILLEGAL_GENERATION, FENCED_INSTANCE_ID } = Errors;

  test.each<[string, Joining & { groupId?: string }, number]>([
    ['no group id', { groupId: '', sessionTimeoutMs: 1 }, Errors.INVALID_GROUP_ID],
    ['a session too short', { sessionTimeoutMs: 5_999, memberId: 'x' }, Errors.INVALID_SESSION_TIMEOUT],
    ['a session too long', { sessionTimeoutMs: 1_800_001 }, Errors.INVALID_SESSION_TIMEOUT],
    ['a member of no group', { groupId: 'other', memberId: 'x', protocols: [] }, UNKNOWN_MEMBER_ID],
    ['one too many', { protocols: [] }, Errors.GROUP_MAX_SIZE_REACHED],
    ['no protocol', { groupId: 'other', protocols: [] }, INCONSISTENT_GROUP_PROTOCOL],
    ['no protocol type', { groupId: 'other', protocolType: '' }, INCONSISTENT_GROUP_PROTOCOL],
    ['a new member without id', { groupId: 'other' }, Errors.MEMBER_ID_REQUIRED],
  ])('joining: %s', (_, overrides, error) => {
    const group = new ClassicGroupHarness({ 'group.max.size': 2 });
    group.pair();
    expect(group.join(overrides).reply?.errorCode).toBe(error);
  });

  test.each<[string, Joining, number]>([
    ['another protocol type', { protocolType: 'connect' }, INCONSISTENT_GROUP_PROTOCOL],
    ['no protocol in common', { protocols: [sticky] }, INCONSISTENT_GROUP_PROTOCOL],
    ['an unknown member', { memberId: 'x' }, UNKNOWN_MEMBER_ID],
    ['an unknown instance', { memberId: 'x', groupInstanceId: 'i' }, UNKNOWN_MEMBER_ID],
    ['an instance that another member has', { memberId: 'x', groupInstanceId: 'one' }, FENCED_INSTANCE_ID],
  ])('joining an active group: %s', (_, overrides, error) => {
    const group = new ClassicGroupHarness();
    group.pair([{ groupInstanceId: 'one' }, {}]);
    expect(group.join(overrides).reply?.errorCode).toBe(error);
    expect(group.state).toBe('Stable');
  });

  test.each<[string, number, (harness: ClassicGroupHarness, id: string, generation: number) => number | undefined]>([
    ['sync of an unknown member', UNKNOWN_MEMBER_ID, (g, _, n) => g.sync('x', n).reply?.errorCode],
    ['sync of an old generation', ILLEGAL_GENERATION, (g, id, n) => g.sync(id, n - 1).reply?.errorCode],
    ['heartbeat of an unknown member', UNKNOWN_MEMBER_ID, (g, _, n) => g.heartbeat('x', n)],
    ['heartbeat of an old generation', ILLEGAL_GENERATION, (g, id, n) => g.heartbeat(id, n - 1)],
    ['heartbeat for a taken instance', FENCED_INSTANCE_ID, (g, id, n) => g.heartbeat(id, n, 'one')],
    ['heartbeat for an unknown instance', UNKNOWN_MEMBER_ID, (g, id, n) => g.heartbeat(id, n, 'two')],
    ['leave of an unknown member', UNKNOWN_MEMBER_ID, (g) => g.leave('x')],
    ['leave of a taken instance', FENCED_INSTANCE_ID, (g, id) => g.leave(id, 'one')],
    ['leave of an unknown instance', UNKNOWN_MEMBER_ID, (g) => g.leave('', 'two')],
    ['commit without a member', UNKNOWN_MEMBER_ID, (g) => g.commit('', -1)],
    ['commit of an unknown member', UNKNOWN_MEMBER_ID, (g, _, n) => g.commit('x', n)],
    ['commit of an old generation', ILLEGAL_GENERATION, (g, id, n) => g.commit(id, n - 1)],
    ['commit of no generation', ILLEGAL_GENERATION, (g, id) => g.commit(id, -1)],
    ['commit for a taken instance', FENCED_INSTANCE_ID, (g, id, n) => g.commit(id, n, 'one')],
  ])('%s', (_, error, send) => {
    const group = new ClassicGroupHarness();
    const { follower, generation } = group.pair([{ groupInstanceId: 'one' }, {}]);
    const before = group.log.length;
    expect(send(group, follower, generation)).toBe(error);
    expect([group.state, group.log.length]).toEqual(['Stable', before]);
  });

  test('sync for another protocol, or for none', () => {
    const group = new ClassicGroupHarness();
    const { follower: memberId, generation: generationId } = group.pair();
    const send = (protocolType: string | null, protocolName: string | null, version = 5) => {
      const request = { groupId: 'g', generationId, memberId, protocolType, protocolName, assignments: [] };
      return group.call('syncGroup', request, { version }).errorCode;
    };
    expect(send('consumer', 'sticky')).toBe(INCONSISTENT_GROUP_PROTOCOL);
    expect(send('connect', 'range')).toBe(INCONSISTENT_GROUP_PROTOCOL);
    expect(send('consumer', null)).toBe(INCONSISTENT_GROUP_PROTOCOL);
    expect(send(null, null, 4)).toBe(0);
  });

  test('only commits succeed in PreparingRebalance, and commits fail in CompletingRebalance', () => {
    const group = new ClassicGroupHarness();
    const { leader, follower, generation } = group.pair();
    const { id } = group.enter();
    expect(group.commit(id, generation)).toBe(ILLEGAL_GENERATION); // The new member has no generation yet.
    expect(group.heartbeat(leader, generation)).toBe(Errors.REBALANCE_IN_PROGRESS);
    expect(group.sync(leader, generation).reply?.errorCode).toBe(Errors.REBALANCE_IN_PROGRESS);
    expect(group.commit(leader, generation)).toBe(0);
    for (const memberId of [leader, follower]) group.join({ memberId });
    expect(group.commit(leader, generation)).toBe(ILLEGAL_GENERATION);
    expect(group.commit(leader, generation + 1)).toBe(Errors.REBALANCE_IN_PROGRESS);
    expect(group.heartbeat(leader, generation + 1)).toBe(0);
  });
});
