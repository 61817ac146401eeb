import { Errors, type LeaderEpoch, type Offset, ZERO_UUID } from '@moldau/core';
import { expect, test } from 'vitest';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import { recordedQuorum } from '../testing/dynamic-quorum.ts';
import type { HarnessNode } from '../testing/quorum-harness.ts';

const LATER = 9 as LeaderEpoch;

/** The requests of a copy of `original`, at another address, whose fellow copies have elected it in a later epoch. */
function requestsOfCopy(original: HarnessNode, to: HarnessNode): RaftRequest[] {
  const base = { clusterId: ZERO_UUID, epoch: LATER, quorumId: original.replica!.status().quorumId };
  const leader = { ...base, leaderId: original.id, leaderAddress: 'copy' };
  const candidate = { candidateId: original.id, candidateDirectoryId: original.directoryId, candidateAddress: 'copy' };
  const log = { lastEpoch: LATER, lastEpochEndOffset: 1000 as Offset };
  return [
    { type: 'vote', ...base, ...candidate, ...log, preVote: false, voterId: to.id, voterDirectoryId: to.directoryId },
    { type: 'beginQuorumEpoch', ...leader },
    { type: 'endQuorumEpoch', ...leader, preferredSuccessors: [to.id] },
  ];
}

test('no voter learns an epoch from the copy of a running voter (R37)', () => {
  const quorum = recordedQuorum({ voters: 3 });
  const { epoch } = quorum.leader.replica!.status();
  const responses: RaftResponse[] = [];
  for (const original of quorum.nodes)
    for (const to of quorum.nodes)
      for (const request of requestsOfCopy(original, to)) to.replica!.handle(request, (one) => responses.push(one));
  quorum.run(2000);
  expect(quorum.nodes.map(({ replica }) => replica!.status().epoch)).toEqual([epoch, epoch, epoch]);
  expect(new Set(responses.map(({ error }) => error))).toEqual(
    new Set([Errors.DUPLICATE_VOTER, Errors.NOT_LEADER_OR_FOLLOWER]),
  );
});
