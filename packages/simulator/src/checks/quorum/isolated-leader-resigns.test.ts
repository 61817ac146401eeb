import type { Instant, NodeId } from '@moldau/core';
import { expect, test } from 'vitest';
import { IsolatedLeaderResigns } from './isolated-leader-resigns.ts';
import type { QuorumMember } from './quorum-check.ts';

/** Returns the first violation of a leader of three voters whose followers last fetched at time 0. */
function firstViolation(awakeAt: readonly number[]): string | undefined {
  let now = 0;
  const voters = () =>
    [1, 2, 3].map((id) => ({
      id: id as NodeId,
      directoryId: `disk ${id}`,
      lastFetch: (id === 1 ? now : 0) as Instant,
    }));
  const quorum = { status: () => ({ role: 'leader', epoch: 4, voters: voters(), observers: [] }) };
  const leader = { id: 1, directoryId: 'disk 1', quorum } as unknown as QuorumMember;
  const check = new IsolatedLeaderResigns();
  for (now of awakeAt) {
    // The check samples only some events.
    const violations = Array.from({ length: 10 }, () => check.leading(leader));
    const violation = violations.find((each) => each !== undefined);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

test('a leader that continues without a majority is reported, but one that was just paused is not', () => {
  const everyTenMs = Array.from({ length: 300 }, (_, i) => i * 10);
  expect(firstViolation(everyTenMs)).toContain('only 1 of 3 voters');
  expect(firstViolation([0, 10, 20_000, 20_005])).toBeUndefined();
});
