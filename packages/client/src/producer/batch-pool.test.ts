import type { Instant } from '@moldau/core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';
import { BatchPool } from './batch-pool.ts';

test('a returned buffer is reused for one batch of a similar size', () => {
  const pool = new BatchPool(2 ** 20);
  const memory = pool.take(16_384);
  pool.giveBack(memory);
  expect(pool.take(40_000).length).toBeGreaterThanOrEqual(40_000);
  expect(pool.take(17_000)).toBe(memory);
  expect(pool.take(17_000)).not.toBe(memory);
});

test('a pool stays within its limit, and keeps no very small or very large buffers', () => {
  const pool = new BatchPool(40_000);
  const sizes = [100, 5_000_000, 16_384, 16_384, 16_384];
  for (const memory of sizes.map((bytes) => pool.take(bytes))) pool.giveBack(memory);
  expect(pool.bytes).toBe(2 * 18_432);
});

test('an idle pool releases all buffers, and needs no further review', () => {
  const pool = new BatchPool(2 ** 20);
  pool.giveBack(pool.take(16_384));
  expect(pool.review(0 as Instant)).toBe(1000);
  pool.giveBack(pool.take(16_384));
  expect(pool.review(1000 as Instant)).toBe(2000);
  expect(pool.review(2000 as Instant)).toBeUndefined();
  expect(pool.bytes).toBe(0);
});

test.each([
  ['all', 1],
  [0, 20],
] as const)('with acks=%s, twenty consecutive batches allocate %i buffers', async (acks, pieces) => {
  const take = vi.spyOn(BatchPool.prototype, 'take');
  onTestFinished(() => take.mockRestore());
  const { world, brokers, cluster } = startHarness({ acks });
  const [partition] = brokers.create('web', 1);
  const producer = cluster.producer();
  const values = Array.from({ length: 20 }, (_, i) => String(i).padEnd(8000));
  for (const value of values) await world.settle(producer.send({ topic: 'web', value }));
  await world.settle(producer.close());
  expect(partition!.records.map(({ value }) => String(value))).toEqual(values);
  expect(new Set(take.mock.results.map(({ value }) => value)).size).toBe(pieces);
});
