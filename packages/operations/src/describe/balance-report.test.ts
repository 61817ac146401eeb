import type { BalancerDescription, BalancerWait } from '@moldau/client';
import { expect, test } from 'vitest';
import { balanceReport } from './balance-report.ts';

const idle: BalancerDescription = {
  mode: 'full',
  isPlanned: true,
  plannedOffset: 0,
  changedOffset: 0,
  changes: 0,
  moves: [],
  waits: [],
  bytesLeft: 0,
  blockedPartitions: 0,
  pinnedPartitions: 0,
  endedMoves: [],
};
const wait: BalancerWait = {
  reason: 'lost',
  brokers: [4],
  cause: 'no-broker',
  awaited: [],
  remainingMs: 0,
  isBlocked: true,
  partitionCount: 1,
  partitions: ['web-3'],
};

test.each<[Partial<BalancerWait>, string]>([
  [{}, 'web-3 waits: broker 4 is lost, and every other broker already has a replica; add a broker'],
  [
    { cause: 'absent', remainingMs: 90_000, partitionCount: 7, partitions: [...'abcdefg'] },
    'a, b, c, d, e and 2 more wait: broker 4 is down, and will count as lost in 1.5m (balancer.node.lost.ms)',
  ],
  [
    { cause: 'paused', awaited: [4, 5, 6] },
    'brokers 4, 5 and 6 are down, a third or more of all, so healing is paused',
  ],
  [{ cause: 'no-leader', awaited: [4] }, 'moldau node decommission 4 --accept-data-loss'],
  [{ reason: 'disk', cause: 'no-space', partitionCount: 0 }, 'the balancer waits: the disk of broker 4 is too full'],
  [{ cause: 'of a later version' }, "web-3 waits: it waits for 'of a later version'"],
])('a wait names its cause and the remedy: %j', (fields, sentence) => {
  expect(balanceReport({ ...idle, waits: [{ ...wait, ...fields }] }).waits[0]!.sentence).toContain(sentence);
});

test('a move names its brokers and its reason', () => {
  const move = { topic: 'web', partition: 3, reason: 'lost', adding: [5], removing: [4] };
  const { summary, moves, endedMoves } = balanceReport({
    ...idle,
    bytesLeft: 2_000_000,
    moves: [false, true].map((isReasonPast) => ({ ...move, bytesLeft: 2_000_000, isReasonPast })),
    endedMoves: [true, false].map((isComplete) => ({ ...move, isComplete, endedMsAgo: 3_000 })),
  });
  expect([summary, ...[...moves, ...endedMoves].map(({ sentence }) => sentence)]).toEqual([
    'balancer.mode=full: 2 moving, 0 waiting, 2.0 MB to copy',
    'web-3 moves from broker 4 to broker 5: broker 4 is lost; 2.0 MB to copy',
    'web-3 moves from broker 4 to broker 5: broker 4 was lost when the move began; 2.0 MB to copy',
    'web-3 moved from broker 4 to broker 5 3s ago: broker 4 was lost',
    'the move of web-3 from broker 4 to broker 5 was canceled or replaced 3s ago',
  ]);
});
