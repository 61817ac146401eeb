import type { Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { BatchCache, LogCache } from './batch-cache.ts';

const received = (...texts: string[]) => texts.map((text) => Buffer.alloc(500_000, text).subarray(0, text.length));

/** Returns a function that appends bytes to a new cache, and returns them as they are stored. */
function keeper(): (batches: Buffer) => Buffer {
  const log = new LogCache(new BatchCache(1_000_000), 0 as Offset);
  let next = 0;
  return (batches) => log.append(next as Offset, ++next as Offset, batches).bytes;
}

test('small parts of a received buffer are copied into memory of their own', () => {
  const texts = ['first', 'second', 'x'.repeat(100_000), 'third'];
  const others = received(...texts);
  const copies = others.map(keeper());
  expect(copies.map(String)).toEqual(texts);
  expect(copies[1]!.buffer).toBe(copies[0]!.buffer);
  const buffers = new Set(copies.map(({ buffer }) => buffer));
  for (const { buffer } of [...others, Buffer.from('another')]) expect(buffers).not.toContain(buffer);
  expect([...buffers].reduce((total, { byteLength }) => total + byteLength, 0)).toBeLessThan(300_000);
});

test('batches that fill their buffer are not copied', () => {
  const batches = Buffer.alloc(1000).subarray(0, 500);
  expect(keeper()(batches)).toBe(batches);
});

// Otherwise a simulation run would depend on the runs before it.
test('the position of a copy does not depend on other caches', () => {
  const [keep, keepElsewhere] = [keeper(), keeper()];
  const [first, between, second] = received('first', 'between', 'second');
  const before = keep(first!);
  keepElsewhere(between!);
  const { buffer, byteOffset } = keep(second!);
  expect([buffer, byteOffset]).toEqual([before.buffer, before.byteOffset + before.length]);
});
