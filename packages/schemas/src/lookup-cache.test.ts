import type { Instant } from '@moldau/core';
import { expect, test } from 'vitest';
import { LookupCache } from './lookup-cache.ts';

test('a rejection is kept for a second, and a result until 1,000 newer ones replace it', async () => {
  let now = 0;
  const cache = new LookupCache<number, string>({ now: () => now as Instant });
  await expect(cache.get(0, () => Promise.reject(new Error('unknown')))).rejects.toThrow('unknown');
  await expect(cache.get(0, async () => 'first')).rejects.toThrow('unknown');
  now = 1000;
  await cache.get(0, async () => 'first');
  for (let key = 1; key < 1000; key++) cache.set(key, '');
  expect(cache.get(0, async () => 'second')).toBe('first');
  cache.set(1000, '');
  expect(await cache.get(0, async () => 'second')).toBe('second');
});
