import type { NodeId } from '@moldau/core';
import { expect, test } from 'vitest';
import { withinBacklogLimits } from './backlog-limits.ts';

/** A partition that broker 1 leads, and that waits for its follower if it has a backlog. */
function partition(follower: number, mebibytes = 0, waitedMs = 0) {
  const [replicas, lagging] = [[1, follower] as NodeId[], [follower] as NodeId[]];
  return { backlog: { bytes: mebibytes * 2 ** 20, waitedMs, replicas, lagging } };
}

test('all partitions rest while those that make progress have 8 MiB together', () => {
  expect(withinBacklogLimits([partition(2, 4), partition(3, 3), partition(3)])).toHaveLength(3);
  expect(withinBacklogLimits([partition(2, 4), partition(3, 4), partition(3)])).toEqual([]);
});

test('a stalled partition rests alone, even if another has the same follower', () => {
  const others = [partition(2), partition(3)];
  expect(withinBacklogLimits([partition(2, 10, 5000), ...others])).toEqual(others);
});

test('all partitions of a follower rest once its stalled ones have 32 MiB', () => {
  const stalled = Array.from({ length: 16 }, () => partition(2, 2, 5000));
  expect(withinBacklogLimits([...stalled, partition(2), partition(3)])).toEqual([partition(3)]);
});
