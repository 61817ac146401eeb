import type { LeaderEpoch, NodeId } from '@moldau/core';
import { expect, test } from 'vitest';
import { WinnableElections } from './winnable-elections.ts';

const id = (node: number) => node as NodeId;
const epoch = (number: number) => number as LeaderEpoch;
const five = [1, 2, 3, 4, 5].map(id);

// Seed 354302: a voter that had been paused responded to a pre-vote request of the previous epoch.
test('a late pre-vote of an earlier epoch does not discard the newer ones', () => {
  const check = new WinnableElections();
  check.preVoted(id(5), epoch(5), id(2));
  check.preVoted(id(4), epoch(4), id(2));
  expect(check.requestsVotes(id(2), epoch(6), five)).toContain('only 2 of 5');
  check.preVoted(id(4), epoch(5), id(2));
  expect(check.requestsVotes(id(2), epoch(6), five)).toBeUndefined();
});

test('a candidate that is not in its own voter set does not count itself', () => {
  const check = new WinnableElections();
  check.preVoted(id(1), epoch(5), id(4));
  expect(check.requestsVotes(id(4), epoch(6), [1, 2, 3].map(id))).toContain('only 1 of 3');
});

test('the pre-votes of the next epoch do not discard those of Vote requests that waited for the disk', () => {
  const check = new WinnableElections();
  for (const voter of [4, 5]) check.preVoted(id(voter), epoch(5), id(2));
  check.preVoted(id(4), epoch(6), id(2));
  expect(check.requestsVotes(id(2), epoch(6), five)).toBeUndefined();
  expect(check.requestsVotes(id(2), epoch(7), five)).toContain('only 2 of 5');
});
