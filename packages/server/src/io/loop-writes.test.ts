import { expect, test } from 'vitest';
import { LoopWrites } from './loop-writes.ts';

const [SMALL, BATCH, HUGE] = [1000, 1_000_000, 8_000_000];

function loop() {
  let idleMs = 1;
  return { writes: new LoopWrites(() => idleMs), idle: () => idleMs++ };
}

test('a loop with time to spare writes whole batches itself, but nothing that would make a long turn', () => {
  const { writes } = loop();
  expect([SMALL, BATCH, HUGE].map((bytes) => writes.takes(bytes, 5000))).toEqual([true, true, false]);
});

test('a loop that never waits keeps only the small ones, until it has waited again', () => {
  const { writes, idle } = loop();
  expect([0, 40, 60, 900].map((now) => writes.takes(BATCH, now))).toEqual([true, true, false, false]);
  expect(writes.takes(SMALL, 900)).toBe(true);
  idle();
  expect(writes.takes(BATCH, 910)).toBe(true);
});

test.each([
  [4, 0],
  [6, 1000],
  [200, 10_000],
])('after a write of %d ms the pool gets all for %d ms', (tookMs, poolMs) => {
  const { writes } = loop();
  writes.wrote(100 - tookMs, 100);
  if (poolMs > 0) expect([SMALL, BATCH].map((bytes) => writes.takes(bytes, 99 + poolMs))).toEqual([false, false]);
  expect([SMALL, BATCH].map((bytes) => writes.takes(bytes, 100 + poolMs))).toEqual([true, true]);
});
