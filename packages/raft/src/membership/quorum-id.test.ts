import { type LeaderEpoch, type Uuid, uuidFromBytes, uuidToBytes } from '@moldau/core';
import { SeededRandom } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { commitRecord, recordedQuorum } from '../testing/dynamic-quorum.ts';
import { type HarnessNode, QuorumHarness } from '../testing/quorum-harness.ts';
import { newQuorumId, quorumIdOrigin } from './quorum-id.ts';

type Three = [HarnessNode, HarnessNode, HarnessNode];

function staticQuorum(ids: readonly (string | undefined)[]): QuorumHarness {
  const quorum = new QuorumHarness({ voters: 3, calm: true, dynamic: true });
  for (const node of quorum.nodes) node.quorumId = ids[node.id] as Uuid | undefined;
  quorum.start();
  return quorum;
}

test.each(['founding', 'migration', 'recovery'] as const)(
  'the quorum id of a %s is a Uuid that shows its origin',
  (origin) => {
    const random = new SeededRandom(1);
    const id = newQuorumId(origin, random);
    expect([uuidFromBytes(uuidToBytes(id)), quorumIdOrigin(id)]).toEqual([id, origin]);
    expect(newQuorumId(origin, random)).not.toBe(id);
  },
);

test.each([
  ['found-a', 'found-b'],
  ['found-a', undefined],
  [undefined, 'found-b'],
  ['recov-a', 'migra-b'],
  ['recov-a', undefined],
])('a quorum with id %s and a voter with id %s learn nothing from each other (R24)', (ours, theirs) => {
  const quorum = staticQuorum([ours, ours, theirs]);
  const [first, , other] = quorum.nodes as Three;
  commitRecord(quorum);
  quorum.run(5_000);
  expect([other.log.endOffset, other.replica!.status().epoch]).toEqual([0, 0]);
  expect(first.replica!.status().foreignNodes).toMatchObject([{ id: 2, quorumId: theirs }]);
  expect(first.warnings).toEqual([expect.stringContaining('node 2 has another history')]);
  expect(other.warnings).toHaveLength(2);

  other.quorumId = ours as Uuid | undefined;
  quorum.until(() => other.highWatermark === quorum.committedOffset, 3_000);
  expect(first.replica!.status().foreignNodes).toEqual([]);
});

test('the higher epoch of another history does not depose the leader (R24)', () => {
  const quorum = staticQuorum(['found-a', 'found-a', 'found-a']);
  const [first, , other] = quorum.nodes as Three;
  commitRecord(quorum);
  const epoch = first.leads;
  quorum.isolate(other);
  const request = {
    type: 'endQuorumEpoch',
    epoch: 9 as LeaderEpoch,
    leaderId: first.id,
    preferredSuccessors: [],
  } as const;
  other.replica!.handle({ ...request, clusterId: uuidFromBytes(Buffer.alloc(16)), quorumId: 'found-a' }, () => {});
  other.quorumId = 'found-b' as Uuid;
  quorum.heal();
  quorum.run(5_000);
  expect([other.replica!.status().epoch, first.leads]).toEqual([9, epoch]);
});

test('during a migration, nodes with and without the new id work together', () => {
  const quorum = staticQuorum(['migra-a', undefined, 'migra-a']);
  commitRecord(quorum);
  quorum.until(() => quorum.nodes.every(({ highWatermark }) => highWatermark === quorum.committedOffset), 1_000);
});

test('empty static voters that have joined a history do not start another one under its id', () => {
  const quorum = new QuorumHarness({ voters: 3, calm: true, dynamic: true });
  for (const node of quorum.nodes.slice(0, 2)) {
    node.mayFound = false;
    node.start();
  }
  quorum.run(10_000);
  expect(quorum.nodes[0]!.replica!.status().epoch).toBe(0);
});

test('a survivor of a recovery neither starts an election nor votes before it has the new epoch', () => {
  const quorum = recordedQuorum({ voters: 3 });
  const [first, second, third] = quorum.nodes as Three;
  for (const node of quorum.nodes) node.crash();
  second.observesUntilEpoch = 50 as LeaderEpoch;
  first.start();
  second.start();
  quorum.run(10_000);
  expect(quorum.leader).toBeUndefined();
  third.start();
  commitRecord(quorum);
});
