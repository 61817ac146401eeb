import { expect, test } from 'vitest';
import { PoolWrites } from './pool-writes.ts';

const KiB = 1024;

test('the thread pool gets a few large writes at a time, in order, and small writes do not wait for them', () => {
  const writes = new PoolWrites();
  const running = new Map<string, () => void>();
  const add = (name: string, bytes: number) => writes.add(bytes, (ended) => running.set(name, ended));
  for (const name of ['a', 'b', 'c', 'd']) add(name, 2048 * KiB);
  add('e', 100 * KiB);
  add('small', KiB);
  expect([[...running.keys()], writes.isBehind]).toEqual([['a', 'b', 'c', 'small'], true]);
  running.get('b')!();
  expect([...running.keys()].slice(4)).toEqual(['d']);
  running.get('a')!();
  expect([[...running.keys()].slice(5), writes.isBehind]).toEqual([['e'], false]);
});

test('a thousand small writes start together', () => {
  const writes = new PoolWrites();
  let started = 0;
  for (let i = 0; i < 2000; i++) writes.add(KiB, () => started++);
  expect(started).toBe(1024);
});
