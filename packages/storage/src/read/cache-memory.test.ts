import { expect, test } from 'vitest';
import { CacheMemory } from './cache-memory.ts';

const received = (...texts: string[]) => texts.map((text) => Buffer.alloc(500_000, text).subarray(0, text.length));

test('small parts of a received buffer are copied into memory of their own', () => {
  const memory = new CacheMemory();
  const texts = ['first', 'second', 'x'.repeat(100_000), 'third'];
  const others = received(...texts);
  const copies = others.map((batches) => memory.keep(batches).bytes);
  expect(copies.map(String)).toEqual(texts);
  expect(copies[1]!.buffer).toBe(copies[0]!.buffer);
  const buffers = new Set(copies.map(({ buffer }) => buffer));
  for (const { buffer } of [...others, Buffer.from('another')]) expect(buffers).not.toContain(buffer);
  expect([...buffers].reduce((total, { byteLength }) => total + byteLength, 0)).toBeLessThan(300_000);
});

test('batches that fill their buffer are not copied', () => {
  const batches = Buffer.alloc(1000).subarray(0, 500);
  expect(new CacheMemory().keep(batches).bytes).toBe(batches);
});

// Otherwise a simulation run would depend on the runs before it.
test('the position of a copy does not depend on other caches', () => {
  const [memory, other] = [new CacheMemory(), new CacheMemory()];
  const [first, between, second] = received('first', 'between', 'second');
  const before = memory.keep(first!).bytes;
  other.keep(between!);
  const { buffer, byteOffset } = memory.keep(second!).bytes;
  expect([buffer, byteOffset]).toEqual([before.buffer, before.byteOffset + before.length]);
});
