import type { Instant } from '@moldau/core';
import { expect, test } from 'vitest';
import { BatchPool } from './batch-pool.ts';

test('memory that came back serves one batch of a like size', () => {
  const pool = new BatchPool(2 ** 20);
  const memory = pool.take(16_384);
  pool.giveBack(memory);
  expect(pool.take(40_000).length).toBeGreaterThanOrEqual(40_000);
  expect(pool.take(17_000)).toBe(memory);
  expect(pool.take(17_000)).not.toBe(memory);
});

test('a pool keeps no more than it was told, and nothing that is very small or large', () => {
  const pool = new BatchPool(40_000);
  const sizes = [100, 5_000_000, 16_384, 16_384, 16_384];
  for (const memory of sizes.map((bytes) => pool.take(bytes))) pool.giveBack(memory);
  expect(pool.bytes).toBe(2 * 18_432);
});

test('a pool that nobody uses lets go of all, and wants to be woken no more', () => {
  const pool = new BatchPool(2 ** 20);
  pool.giveBack(pool.take(16_384));
  expect(pool.review(0 as Instant)).toBe(1000);
  pool.giveBack(pool.take(16_384));
  expect(pool.review(1000 as Instant)).toBe(2000);
  expect(pool.review(2000 as Instant)).toBeUndefined();
  expect(pool.bytes).toBe(0);
});
