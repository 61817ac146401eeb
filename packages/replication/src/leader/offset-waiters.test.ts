import type { Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { OffsetWaiters } from './offset-waiters.ts';

test('waiters are released in offset order, including those added out of order', () => {
  const waiters = new OffsetWaiters<string>(() => false);
  for (const offset of [5, 9, 12, 7, 9]) waiters.add(offset as Offset, `${offset}`);
  const taken: string[] = [];
  for (let next = waiters.take(9 as Offset); next !== undefined; next = waiters.take(9 as Offset)) taken.push(next);
  expect(taken).toEqual(['5', '7', '9', '9']);
  expect(waiters.takeAll()).toEqual(['12']);
  expect(waiters.size).toBe(0);
});

test('a long queue keeps its order and its size', () => {
  const waiters = new OffsetWaiters<number>(() => false);
  for (let i = 0; i < 1000; i++) {
    waiters.add(i as Offset, i);
    if (i >= 100) expect(waiters.take(i as Offset)).toBe(i - 100);
  }
  expect(waiters.size).toBe(100);
});

test('waiters that gave up do not accumulate while the log is stalled', () => {
  const waiters = new OffsetWaiters<number>((waiter) => waiter < 500);
  for (let i = 0; i < 510; i++) waiters.add(i as Offset, i);
  expect(waiters.takeAll()).toEqual([500, 501, 502, 503, 504, 505, 506, 507, 508, 509]);
});
