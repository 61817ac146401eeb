import { expect, test } from 'vitest';
import type { Cluster } from './cluster-file.ts';
import { foundersOf, type NodeOptions, nodeRoles } from './node-roles.ts';

const both = ['broker', 'controller'];
const rolesOf = (wanted: NodeOptions, existing?: Cluster) => nodeRoles(wanted, existing).map(({ roles }) => roles);

function clusterOf(roles: readonly (readonly string[])[]): Cluster {
  const addresses = { client: '', peer: '', http: '', dir: '' };
  return { clusterId: 'x', nodes: roles.map((roles, index) => ({ id: index + 1, pid: null, roles, ...addresses })) };
}

test('the default is three nodes with both roles', () => {
  expect(rolesOf({})).toEqual([both, both, both]);
  expect(rolesOf({ nodes: 1 })).toEqual([both]);
});

test('--brokers and --controllers create single-role nodes, brokers first', () => {
  expect(rolesOf({ brokers: 2, controllers: 1 })).toEqual([['broker'], ['broker'], ['controller']]);
  expect(() => rolesOf({ brokers: 2, nodes: 3 })).toThrow('--nodes');
  expect(() => rolesOf({ brokers: 0 })).toThrow('at least 1');
});

test('a directory keeps its nodes', () => {
  expect(rolesOf({}, clusterOf([both]))).toEqual([both]);
  expect(rolesOf({ nodes: 1 }, clusterOf([both]))).toEqual([both]);
  expect(() => rolesOf({ nodes: 1 }, clusterOf([both, both]))).toThrow('with other ids or roles');
});

test('a directory gains nodes, and remembers its founders', () => {
  const existing = clusterOf([both]);
  const grown = nodeRoles({ nodes: 3 }, existing);
  expect(grown.map(({ roles }) => roles)).toEqual([both, both, both]);
  expect(foundersOf(existing, existing.nodes)).toBeUndefined();
  expect(foundersOf(existing, grown)).toEqual([1]);
  expect(foundersOf({ ...clusterOf([both, both]), founders: [1] }, grown)).toEqual([1]);
});

test('the voters are the first nodes, or those in the voter list', () => {
  expect(rolesOf({ nodes: 4, voters: 3 })).toEqual([both, both, both, ['broker']]);
  expect(nodeRoles({ nodes: 2, firstId: 101, voters: ['1@a:9093', '102@b:9193'] }, undefined)).toEqual([
    { id: 101, roles: ['broker'] },
    { id: 102, roles: both },
  ]);
  for (const voters of [0, 4]) expect(() => rolesOf({ voters })).toThrow('must be from 1 to 3');
  expect(() => rolesOf({ voters: 1, brokers: 2 })).toThrow('--voters');
  for (const firstId of [-1, 1.5]) expect(() => rolesOf({ firstId })).toThrow('non-negative integer');
});

test('a directory keeps its voters and its ids', () => {
  const existing = { ...clusterOf([both, ['broker']]), voters: 1 };
  for (const same of [{}, { nodes: 2 }, { voters: 1 }]) expect(rolesOf(same, existing)).toEqual([both, ['broker']]);
  for (const other of [{ voters: 2 }, { firstId: 5 }])
    expect(() => rolesOf(other, existing)).toThrow('with other ids or roles');
});
