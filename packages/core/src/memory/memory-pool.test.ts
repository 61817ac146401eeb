import { noMetrics, VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { GiB, MiB } from '../configuration/setting.ts';
import { memoryShares } from './memory-budget.ts';
import { MemoryPool } from './memory-pool.ts';

function poolOf(limitBytes: number) {
  const time = new VirtualTime();
  const pool = new MemoryPool('test', limitBytes, { clock: time, timers: time, metrics: noMetrics });
  const granted: string[] = [];
  const wait = (name: string, bytes: number) => pool.wait(bytes, () => granted.push(name));
  return { time, pool, granted, wait };
}

test('callers are served in order, and a small claim does not overtake a large one', () => {
  const { time, pool, granted, wait } = poolOf(100);
  expect(pool.tryAcquire(80)).toBe(true);
  expect(pool.tryAcquire(70)).toBe(false);
  wait('large', 70);
  expect([pool.tryAcquire(10), pool.availableBytes]).toEqual([false, 0]);
  wait('small', 10);
  wait('last', 30);
  pool.release(80);
  expect(granted).toEqual([]);
  time.advance(0);
  expect([granted, pool.usedBytes]).toEqual([['large', 'small'], 80]);
});

test('a claim that is larger than the pool is granted when the pool is empty', () => {
  const { time, pool, granted, wait } = poolOf(100);
  pool.charge(1);
  wait('huge', 500);
  time.advance(0);
  expect(granted).toEqual([]);
  pool.release(1);
  time.advance(0);
  expect([granted, pool.usedBytes]).toEqual([['huge'], 500]);
});

test('the alternating order serves the oldest and the newest caller in turn', () => {
  const time = new VirtualTime();
  const pool = new MemoryPool('test', 1, { clock: time, timers: time, metrics: noMetrics }, 'alternating');
  const granted: number[] = [];
  pool.charge(1);
  const waits = [1, 2, 3, 4, 5, 6].map((name) => pool.wait(1, () => granted.push(name)));
  waits[4]!.cancel();
  while (pool.hasWaiters) {
    pool.release(1);
    time.advance(0);
  }
  expect(granted).toEqual([1, 6, 2, 4, 3]);
});

test('a canceled wait lets the next caller through', () => {
  const { time, pool, granted, wait } = poolOf(100);
  pool.charge(50);
  const first = wait('first', 70);
  wait('second', 20);
  first.cancel();
  time.advance(0);
  expect([granted, pool.usedBytes]).toEqual([['second'], 70]);
});

test.each([
  [64 * MiB, null, 32 * MiB],
  [512 * MiB, null, 128 * MiB],
  [64 * GiB, null, 256 * MiB],
  [512 * MiB, GiB, GiB],
])('with a limit of %d bytes and memory.budget.bytes=%s, the shares add up to %d', (limit, given, total) => {
  const shares = memoryShares({ 'memory.budget.bytes': given, 'queued.max.request.bytes': -1 }, limit);
  expect(Object.values(shares).reduce((sum, bytes) => sum + bytes)).toBe(total);
});

test('queued.max.request.bytes lowers the share of requests, and never raises it', () => {
  const requests = (queuedMax: number) =>
    memoryShares({ 'memory.budget.bytes': null, 'queued.max.request.bytes': queuedMax }).requests;
  expect([requests(MiB), requests(GiB), requests(0)]).toEqual([0.75 * MiB, requests(-1), requests(-1)]);
});
