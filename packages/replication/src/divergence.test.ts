import type { LeaderEpoch, Offset } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { divergence, truncationPoint } from './divergence.ts';

/** A log described by the epochs of its records from `startOffset` on, such as '1123'. */
function logOf(epochs: string, start = 0) {
  const all = [...epochs].map(Number);
  const end = start + all.length;
  return {
    startOffset: start as Offset,
    endOffset: end as Offset,
    endOffsetForEpoch(epoch: LeaderEpoch) {
      const last = all.findLastIndex((other) => other <= epoch);
      return { epoch: (last < 0 ? epoch : all[last]) as LeaderEpoch, endOffset: (start + last + 1) as Offset };
    },
  };
}

/** The follower's log end offset after each truncation, until its log matches the leader's. */
function truncations(leader: ReturnType<typeof logOf>, epochs: string): number[] {
  const ends: number[] = [];
  for (let own = epochs; ; own = own.slice(0, ends.at(-1))) {
    const log = logOf(own);
    const end = divergence(leader, log.endOffset, Number(own.at(-1) ?? -1) as LeaderEpoch);
    if (end === undefined) return ends;
    ends.push(truncationPoint(log, end));
  }
}

describe('truncation by epoch', () => {
  test.each([
    ['a prefix stays whole', '11222', '112', []],
    ['an equal log stays whole', '112', '112', []],
    ['records that the leader of the same epoch lost go', '11', '1111', [2]],
    ['records of an epoch the leader never saw go', '1133', '11222', [2]],
    ['where epochs alternate, one response after the other', '113355', '112244', [4, 2]],
    ['nothing in common', '3', '12', [0]],
    ['an empty leader', '', '11', [0]],
  ])('%s', (_, leader, follower, ends) => {
    expect(truncations(logOf(leader), follower)).toEqual(ends);
  });

  test("a fetch at the leader's log start offset never diverges", () => {
    expect(divergence(logOf('55', 10), 10 as Offset, 4 as LeaderEpoch)).toBeUndefined();
    expect(divergence(logOf('55', 10), 11 as Offset, 4 as LeaderEpoch)).toEqual({ epoch: 4, endOffset: 10 });
  });
});
