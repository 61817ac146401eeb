import type { NodeId } from '@moldau/core';
import { messages } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { foundingStep } from './founding-rule.ts';
import type { Discovered, FoundingView, SeedState } from './founding-view.ts';

const empty = (nodeId: number, fields: Partial<Discovered> = {}) =>
  messages.peer.DiscoverResponse.create({
    nodeId,
    directoryId: `directory-${nodeId}`,
    peerAddress: `host-${nodeId}:9093`,
    leaderId: -1,
    roles: ['broker', 'controller'],
    joinsQuorum: true,
    supportsOperations: true,
    founders: ['a', 'b'],
    ...fields,
  });

const member = (nodeId: number, fields: Partial<Discovered> = {}) =>
  empty(nodeId, {
    isMember: true,
    clusterId: 'c',
    quorumId: 'q',
    operationsVersion: 1,
    hasSeenCluster: true,
    ...fields,
  });

const staticVoters = [1, 2, 3] as NodeId[];
const staticMember = (nodeId: number, fields: Partial<Discovered> = {}) =>
  member(nodeId, {
    operationsVersion: 0,
    voters: staticVoters.map((id) => ({ id, directoryId: '', address: `host-${id}:9093` })),
    ...fields,
  });

/** The step of node 1. `states` are those of nodes 2, 3 and so on. */
function step(states: readonly SeedState[], view: Partial<FoundingView> = {}) {
  const seeds = states.map((state, index) => ({
    address: `host-${index + 2}:9093`,
    id: view.staticVoters?.[index + 1],
    kind: 'founder' as const,
    state,
  }));
  const defaults = { own: empty(1), staticVoters: [], isFounder: true, isClusterIdGiven: false };
  return foundingStep({
    ...defaults,
    acceptsMajority: false,
    isFoundingForbidden: false,
    hasWaited: true,
    seeds,
    ...view,
  });
}

const waiting = (reason: string) => ({ kind: 'wait', reason: expect.stringContaining(reason) });
const rejected = (what: string) => ({ kind: 'reject', what: expect.stringContaining(what) });

describe('founders', () => {
  test('that must never found a cluster wait for a member, and join it', () => {
    const view = { isFoundingForbidden: true };
    expect(step([], view)).toEqual(waiting('founding=never'));
    expect(step([empty(2), empty(3), 'silent'], { ...view, staticVoters })).toEqual(waiting('founding=never'));
    expect(step([empty(2), member(3, { leaderId: 3 })], view)).toMatchObject({ kind: 'join' });
  });

  test('await the largest odd number of controllers, or all of a static list', () => {
    expect(step([])).toMatchObject({ kind: 'found', voters: 1 });
    expect(step([empty(2)])).toMatchObject({ kind: 'found', voters: 1 });
    expect(step([empty(2), empty(3), empty(4)])).toMatchObject({ voters: 3 });
    expect(step([empty(2), empty(3, { roles: ['broker'], joinsQuorum: false })])).toMatchObject({ voters: 1 });
    expect(step([empty(2)], { staticVoters: staticVoters.slice(0, 2) })).toMatchObject({ voters: 2 });
  });

  test('leave the founding to the lowest controller, and take the cluster id that any of them has', () => {
    expect(step([empty(0)])).toMatchObject(waiting('for node 0 to found'));
    expect(step([empty(0, { roles: ['broker'], clusterId: 'given' })])).toMatchObject({
      kind: 'found',
      clusterId: 'given',
    });
  });

  test('without ids go by their addresses, unless only some have one', () => {
    const [a, b] = ['a', 'b'].map((host) => empty(-1, { peerAddress: `${host}:9093`, directoryId: host }));
    expect(step([b!], { own: a! }).kind).toBe('found');
    expect(step([a!], { own: b! })).toMatchObject(waiting('for a:9093 to found'));
    expect(step([a!])).toMatchObject(waiting('set it on all founders or on none'));
  });

  test('count a node once that responds at two addresses', () => {
    expect(step([empty(2), empty(2)])).toMatchObject({ kind: 'found', voters: 1 });
  });

  test.each<[string, SeedState[]]>([
    ['give all founders the same list', [empty(2, { founders: ['a'] })]],
    ['has no node id of its own', [empty(1, { directoryId: 'other' })]],
    ['expects the cluster id y, not x', [empty(2, { clusterId: 'x' }), empty(3, { clusterId: 'y' })]],
    ['no response from host-3:9093', [empty(2), 'silent']],
    ['waiting for a response from host-3:9093', [empty(2), 'pending']],
  ])('wait, and say: %s', (reason, states) => {
    expect(step(states)).toMatchObject(waiting(reason));
  });

  test('of a static list go on with a majority only after the wait, and only if none has seen a cluster', () => {
    const view = { staticVoters, acceptsMajority: true };
    expect(step([empty(2), 'silent'], view)).toMatchObject({ kind: 'elect', silent: [{ id: 3 }] });
    expect(step([empty(2), 'silent'], { ...view, hasWaited: false })).toMatchObject({
      kind: 'wait',
      hasMajority: true,
    });
    expect(step(['silent', 'silent'], view)).toMatchObject({ kind: 'wait', hasMajority: false });
    expect(step([empty(2, { hasSeenCluster: true }), 'silent'], view)).toMatchObject(waiting('a cluster has existed'));
  });

  test('start as an older version among them does, which needs a static list', () => {
    expect(step(['older', 'silent'], { staticVoters })).toEqual({ kind: 'static' });
    expect(step(['older'])).toMatchObject(rejected('no peer port that accepts joins'));
  });
});

describe('a joiner', () => {
  test('waits for a leader, and for only one history to have one', () => {
    expect(step([member(2), empty(3)])).toMatchObject(waiting('no reachable leader'));
    const [second, third] = [member(2, { leaderId: 2 }), member(3, { quorumId: 'other' })];
    expect(step([second, third])).toMatchObject({ kind: 'join', member: { state: second }, isStatic: false });
    expect(step([second, { ...third, leaderId: 3 }])).toMatchObject(waiting('different histories'));
  });

  test('is a static voter only at level 0 and with the same list', () => {
    expect(step([staticMember(2), 'silent'], { staticVoters })).toMatchObject({ kind: 'join', isStatic: true });
    const leader = staticMember(2, { leaderId: 2 });
    expect(step([{ ...leader, operationsVersion: 1 }, 'silent'], { staticVoters })).toMatchObject({ isStatic: false });
    expect(step([leader])).toMatchObject(rejected('node 1 is one of the static voters'));
  });

  test('ignores a node of another cluster if one of the expected cluster responds', () => {
    const view = { own: empty(1, { clusterId: 'c' }), isClusterIdGiven: true };
    const foreign = member(2, { clusterId: 'other', leaderId: 2 });
    expect(step([foreign, member(3, { leaderId: 3 })], view)).toMatchObject({ member: { address: 'host-3:9093' } });
    expect(step([foreign, 'silent'], view)).toMatchObject(rejected('belongs to cluster other'));
  });

  test('is rejected for a loopback address only if the other node is on another machine', () => {
    const leader = member(2, { leaderId: 2, peerAddress: 'localhost:9093' });
    const own = empty(1, { peerAddress: '[::1]:9193' });
    expect(step([leader], { own }).kind).toBe('join');
    const remote = { ...leader, isCallerRemote: true };
    expect(step([remote], { own })).toMatchObject(rejected('this node advertises the peer address [::1]:9193'));
    expect(step([remote])).toMatchObject(rejected('node 2 at host-2:9093 advertises the peer address localhost:9093'));
  });
});
