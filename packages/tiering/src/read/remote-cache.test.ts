import { noMetrics, VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { RemoteCache } from './remote-cache.ts';

/** A cache of 100 bytes, in which each download ends as soon as it may start. */
function smallCache() {
  const clock = new VirtualTime();
  const cache = new RemoteCache({ clock, timers: clock, metrics: noMetrics }, 100);
  const download = (key: string, bytes: number) => cache.reserve(bytes, () => cache.add(key, key, bytes, bytes));
  const cached = () => [...'abcd'].filter((key) => cache.has(key)).join('');
  return { clock, cache, download, cached };
}

test('a download waits in order until an earlier one was read', () => {
  const { cache, download, cached } = smallCache();
  download('a', 60);
  download('b', 60);
  download('c', 10);
  expect([cached(), cache.tryReserve(1)]).toEqual(['a', false]);
  cache.take('a');
  expect([cached(), cache.bytes]).toEqual(['bc', 70]);
});

test('a chunk whose reader has gone makes way after 2 s', () => {
  const { clock, download, cached } = smallCache();
  download('a', 60);
  download('b', 60);
  clock.advance(1999);
  expect(cached()).toBe('a');
  clock.advance(1);
  expect(cached()).toBe('b');
});

test('a chunk waits 30 s for a slow reader that has missed it once', () => {
  const { clock, cache, download, cached } = smallCache();
  download('a', 60);
  download('b', 60);
  clock.advance(2000);
  cache.take('b');
  download('a', 60);
  download('c', 60);
  clock.advance(29_999);
  expect(cached()).toBe('a');
  clock.advance(1);
  expect(cached()).toBe('c');
});

test('a chunk that was only read ahead makes way for a reader at once', () => {
  const { cache, download, cached } = smallCache();
  expect(cache.tryReserve(50)).toBe(true);
  cache.add('a', 'a', 50, 50, true);
  download('b', 50);
  expect(cached()).toBe('ab');
  download('c', 10);
  expect(cached()).toBe('bc');
});

test('a chunk that is larger than the cache gets it alone', () => {
  const { cache, download, cached } = smallCache();
  download('a', 10);
  download('b', 500);
  cache.take('a');
  expect(cached()).toBe('b');
});

test('pooled memory is released with its entry, after the reader that evicted it could hold it', async () => {
  const { cache } = smallCache();
  const released: string[] = [];
  const download = (key: string) =>
    cache.reserve(60, () => cache.add(key, { hold: { release: () => released.push(key) } }, 60, 60));
  download('a');
  download('b');
  cache.take('a');
  expect([cache.has('a'), released]).toEqual([false, []]);
  await Promise.resolve();
  expect(released).toEqual(['a']);
  cache.take('b');
  cache.shrink();
  await Promise.resolve();
  expect([released, cache.bytes]).toEqual([['a', 'b'], 0]);
});
