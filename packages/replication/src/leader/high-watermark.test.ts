import { NO_OFFSET, type NodeId, type Offset, type PartitionEpoch } from '@moldau/core';
import { expect, test } from 'vitest';
import { advanceHighWatermark } from './high-watermark.ts';
import { committedIsr, expandIsr, shrinkIsr } from './isr-state.ts';

const all = committedIsr([1, 2, 3] as NodeId[], 0 as PartitionEpoch);
const two = committedIsr([1, 2] as NodeId[], 0 as PartitionEpoch);
const joining = expandIsr(two, [{ brokerId: 3 as NodeId, brokerEpoch: 0 as never }]);

test.each([
  ['is the smallest position of all members', all, [9, 7, 8], 4, 7],
  ['counts the leader like everyone else', all, [5, 7, 8], 4, 5],
  ['does not go back', all, [9, 2, 8], 4, 4],
  ['waits for a member not heard of', all, [9, NO_OFFSET, 8], 4, 4],
  ['leaves out who is no member', two, [9, 8, 1], 4, 8],
  ['waits for a member to come', joining, [9, 8, 5], 4, 5],
  ['waits for a member to go', shrinkIsr(all, [3 as NodeId]), [9, 8, 5], 4, 5],
  ['stands still below the minimum', committedIsr([1] as NodeId[], 0 as PartitionEpoch), [9, 8, 8], 4, 4],
  [
    'does not count members to come for the minimum',
    expandIsr(committedIsr([1] as NodeId[], 0 as PartitionEpoch), [{ brokerId: 2 as NodeId, brokerEpoch: 0 as never }]),
    [9, 8, 8],
    4,
    4,
  ],
])('the high watermark %s', (_, isr, positions, current, expected) => {
  expect(advanceHighWatermark(current as Offset, isr, 2, (id) => positions[id - 1] as Offset)).toBe(expected);
});
