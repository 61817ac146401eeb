import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import type { NodeReport, Survey, SurveyedNode } from './node-report.ts';
import { quorumFindings } from './quorum-findings.ts';

const NOW = new Date('2027-01-10T12:00:00Z');
const voters = [1, 2, 3].map((id) => ({ id, directoryId: '', address: `host-${id}:9093` }));

function node(
  id: number,
  fields: Partial<messages.peer.DiscoverResponse> = {},
  own: Partial<NodeReport> = {},
): SurveyedNode {
  const peerAddress = fields.peerAddress ?? `host-${id}:9093`;
  const identity = { isMember: true, nodeId: id, directoryId: `disk-${id}`, clusterId: 'cluster', peerAddress };
  const discovered = messages.peer.DiscoverResponse.create({ ...identity, roles: ['controller'], voters, ...fields });
  const healthy = { hasLiveLeader: true, stoppedReason: null, hasSeeds: true, isPeerPortOpen: false, recovery: null };
  const report = { role: id === 1 ? 'leader' : 'follower', ...healthy, unreachedVoters: [], knownNodes: [], ...own };
  return { address: peerAddress, discovered, report };
}

const surveyOf = (...nodes: SurveyedNode[]): Survey => ({ nodes, silent: [] });
const find = (...nodes: SurveyedNode[]) => quorumFindings(surveyOf(...nodes), undefined, NOW);
const only = (kind: 'problems' | 'warnings', ...texts: string[]) => ({
  problems: [],
  warnings: [],
  [kind]: texts.map((text) => expect.stringContaining(text)),
});

test('a healthy cluster has no finding: with three voters, with one node, and half-way through an upgrade', () => {
  const older = { address: 'host-3:9093', discovered: null, report: null };
  expect(find(node(1), node(2), node(3))).toEqual(only('problems'));
  expect(find(node(1, { voters: [voters[0]!] }, { hasSeeds: false }))).toEqual(only('problems'));
  expect(find(node(1, { quorumId: 'migra-A' }), node(2), older)).toEqual(only('problems'));
});

test('two histories are a problem, and the nodes of the other one are no voters', () => {
  const second = { quorumId: 'found-B', logEndOffset: 9 };
  const { problems, warnings } = find(
    node(2, second),
    node(3, second),
    node(1, { quorumId: 'found-A', logEndOffset: 70 }),
  );
  expect(problems).toEqual([
    expect.stringContaining(
      'found-B on nodes 2, 3 (metadata up to offset 9) and quorum found-A on node 1 (metadata up to offset 70)',
    ),
  ]);
  expect(warnings).toEqual([
    expect.stringContaining('node 1 of the founders'),
    expect.stringContaining('no spare voter'),
  ]);
});

test('a voter that others know under a former address is a problem', () => {
  const stale = { unreachedVoters: [voters[2]!] };
  expect(find(node(1, {}, stale), node(2, {}, stale), node(3, { peerAddress: 'new:9093' }))).toEqual(
    only('problems', 'voter 3 is at new:9093, but its address is host-3:9093 on nodes 1, 2'),
  );
});

test('a voter that is down, or that has another directory, leaves no spare one', () => {
  const keyed = { voters: voters.map((voter) => ({ ...voter, directoryId: `disk-${voter.id}` })) };
  const expected = only('warnings', 'no spare voter: 2 of 3 voters respond');
  expect(find(node(1, {}, { unreachedVoters: [voters[2]!] }), node(2))).toEqual(expected);
  expect(find(node(1, keyed), node(2, keyed), node(3, { directoryId: 'new' }))).toEqual(expected);
  expect(find(node(1))).toEqual(only('warnings', 'only 1 of 3 voters responds: start nodes 2, 3'));
});

test('a founder without seeds and an open peer port are warnings', () => {
  const founder = node(1, { supportsOperations: true }, { hasSeeds: false });
  expect(find(founder, node(2, {}, { isPeerPortOpen: true }), node(3))).toEqual(
    only('warnings', 'node 1 has no seeds', 'the peer port of node 2 is open'),
  );
});

test('seeds are not recommended to a node that would ignore them', () => {
  expect(find(node(1, {}, { hasSeeds: false }), node(2), node(3))).toEqual(only('warnings'));
});

test('a recovery is shown for seven days', () => {
  const at = (time: string) => {
    const recovery = {
      quorumId: 'recov-A',
      time: Date.parse(time),
      chosen: 1,
      lost: [2, 3],
      suspect: 5,
      unclean: 1,
      withoutCopy: 2,
      firstProducerId: 0,
    };
    return find(...[1, 2, 3].map((id) => node(id, { quorumId: 'recov-A' }, { recovery })));
  };
  expect(at('2027-01-03T12:01:00Z')).toEqual(
    only('warnings', 'from node 1 at 2027-01-03 12:01 UTC: 6 partitions may lack'),
  );
  expect(at('2027-01-03T11:59:00Z')).toEqual(only('warnings'));
});

test('a stalled leader is a problem', () => {
  expect(quorumFindings(surveyOf(node(1), node(2), node(3)), 1, NOW)).toEqual(
    only('problems', 'the quorum does not commit: node 1 leads'),
  );
});

test('a replica that may have deleted keys is named with its broker and the remedy', () => {
  expect(find(node(1), node(2, {}, { withDeletedKeys: ['prices-3'] }), node(3))).toEqual(
    only('problems', 'the replica of prices-3 on broker 2 may have keys that were deleted'),
  );
});

test('a second process with a node id is a problem that names both addresses', () => {
  const rival = { id: 2, address: 'former:9093', holderAddress: 'host-2:9093' };
  const problems = (isSuperseded: boolean) =>
    find(node(1, {}, { rivals: [{ ...rival, isSuperseded }] }), node(2), node(3)).problems;
  expect(problems(true)).toEqual([expect.stringMatching(/host-2:9093.*former:9093.*recommission 2 --superseded/)]);
  expect(problems(false)).toEqual([expect.stringMatching(/host-2:9093.*former:9093.*takes the id/)]);
});

test('a corrupt only copy is a problem', () => {
  expect(find(node(1), node(2, {}, { corruptReplicas: [{ name: 'prices-3', offset: 0 }] }), node(3))).toEqual(
    only('problems', 'offset 0 of prices-3 is corrupt on broker 2'),
  );
});

test('a security setting that differs among the nodes that apply it is a problem', () => {
  const having = (id: number, securityDigests: Record<string, string>) => node(id, {}, { securityDigests });
  expect(find(having(1, { 'super.users': 'a' }), having(2, {}), node(3))).toEqual(only('problems'));
  expect(find(...['a', 'b', 'a'].map((digest, at) => having(at + 1, { 'super.users': digest })))).toEqual(
    only('problems', 'super.users differs between nodes 1, 3 and node 2'),
  );
  for (const name of ['audit.log', 'the truststore of listener SSL', 'the list of PLAIN users of listener SASL_SSL'])
    expect(find(having(1, { [name]: 'a' }), having(2, { [name]: 'b' }), node(3))).toEqual(
      only('warnings', `${name} differs`),
    );
});
