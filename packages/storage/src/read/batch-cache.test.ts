import type { Offset } from '@moldau/core';
import { stampBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { batchOf, offsetsOf } from '../testing/sample-batches.ts';
import { at, inEpoch } from '../testing/sample-log.ts';
import { BatchCache, Chunk, LogCache } from './batch-cache.ts';

/** Batches of one record each. */
function chunk(from: number, next: number, epoch = 1): Chunk {
  const batches = Array.from({ length: next - from }, (_, i) => {
    const batch = batchOf(1, { bytes: 100 });
    stampBatch(batch, 0, at(from + i), inEpoch(epoch));
    return batch;
  });
  return new Chunk(at(from), at(next), Buffer.concat(batches));
}

function held(log: LogCache, from: number): number | undefined {
  const read = log.read(at(from), at(1000), 1_000_000, true);
  if (read === undefined) return undefined;
  expect(offsetsOf(read.batches).map(([base]) => base)).toEqual(
    Array.from({ length: read.next - from }, (_, i) => from + i),
  );
  return read.next;
}

test('a chunk read from disk never replaces appended batches', () => {
  const log = new LogCache(new BatchCache(1_000_000), at(10));
  log.add(chunk(8, 9));
  log.add(chunk(9, 10));
  log.add(chunk(5, 10));
  log.truncateTo(at(9));
  expect(held(log, 5)).toBe(9);
  log.add(chunk(9, 12, 2));
  expect(held(log, 5)).toBe(12);
  log.add(chunk(0, 7));
  expect([held(log, 0), held(log, 6), held(log, 12)]).toEqual([12, 12, undefined]);
});

/** Appends one batch that is a small part of a request. */
function appendSmall(log: LogCache, offset: number, epoch = 1): Chunk {
  const { bytes } = chunk(offset, offset + 1, epoch);
  const request = Buffer.alloc(10 * bytes.length);
  return log.append(at(offset), at(offset + 1), request.subarray(0, bytes.copy(request)));
}

test('the small batches of each log share a few chunks, and can be read from any offset in any order', () => {
  const cache = new BatchCache(1_000_000);
  const [log, other] = [new LogCache(cache, at(0)), new LogCache(cache, at(0))];
  for (let offset = 0; offset < 500; offset++) {
    for (const each of [log, other]) appendSmall(each, offset);
    expect(held(log, offset)).toBe(offset + 1);
  }
  expect(cache.bytes).toBeLessThan(2 * (chunk(0, 500).length + 20_000));
  expect(log.read(at(0), at(500), 1_000_000, true)!.batches.length).toBeLessThan(15);
  expect([499, 123, 124, 122, 0, 498].map((from) => held(other, from))).toEqual(Array(6).fill(500));
  expect(log.read(at(497), at(499), 1_000_000, true)).toMatchObject({ next: 499, bytes: chunk(0, 2).length });
  log.truncateTo(at(321));
  expect([held(log, 0), held(log, 320), held(log, 321)]).toEqual([321, 321, undefined]);
});

test('appends after a truncation do not overwrite batches that a write or a response may still use', () => {
  const log = new LogCache(new BatchCache(1_000_000), at(0));
  const appended = Array.from({ length: 20 }, (_, offset) => appendSmall(log, offset));
  log.truncateTo(at(18));
  for (const offset of [18, 19, 20]) appendSmall(log, offset, 2);
  expect(appended.map(({ from, next }) => next - from)).toEqual(Array(20).fill(1));
  expect(Buffer.concat(appended.map(({ bytes }) => bytes)).equals(chunk(0, 20).bytes)).toBe(true);
  const { batches } = log.read(at(17), at(21), 1_000_000, true)!;
  expect(Buffer.concat(batches).equals(Buffer.concat([chunk(17, 18).bytes, chunk(18, 21, 2).bytes]))).toBe(true);
});

test('a log with few appends retains no old slab', () => {
  const cache = new BatchCache(100_000);
  const [slow, fast] = [new LogCache(cache, at(1_000_000)), new LogCache(cache, at(1_000_000))];
  const first = appendSmall(slow, 0);
  for (let offset = 0; offset < 3000; offset++) appendSmall(fast, offset);
  expect([held(slow, 0), cache.bytes <= 100_000]).toEqual([undefined, true]);
  expect(appendSmall(slow, 1).bytes.buffer).not.toBe(first.bytes.buffer);
});

test('the oldest chunks are evicted first, but never unwritten ones', () => {
  const cache = new BatchCache(5000);
  const log = new LogCache(cache, at(0));
  for (let offset = 0; offset < 100; offset++) log.add(chunk(offset, offset + 1));
  expect(held(log, 0)).toBe(100);
  log.segmentsEndOffset = 90 as Offset;
  log.add(chunk(100, 101));
  expect(held(log, 0)).toBeUndefined();
  expect(held(log, 90)).toBe(101);
  expect(cache.bytes).toBeLessThan(5000);
  log.clear();
  expect(cache.bytes).toBe(0);
});

test('chunks that wait for a full disk block neither eviction nor reads', () => {
  const cache = new BatchCache(20_000);
  const waiting = new LogCache(cache, at(0));
  for (let offset = 0; offset < 50; offset++) waiting.add(chunk(offset, offset + 1));
  const log = new LogCache(cache, at(1000));
  for (let offset = 0; offset < 1000; offset++) {
    log.add(chunk(offset, offset + 1));
    expect(held(log, offset)).toBe(offset + 1);
  }
  expect([held(waiting, 0), cache.bytes < 25_000]).toEqual([50, true]);
});

test('a chunk replaces one that starts in the same compaction gap, whatever was evicted before', () => {
  const log = new LogCache(new BatchCache(1_000_000), at(100));
  const behindGap = (from: number) => new Chunk(at(from), at(16), chunk(15, 16).bytes);
  for (const from of [0, 2, 4, 10]) log.add(chunk(from, from + 1));
  log.add(behindGap(12));
  log.add(chunk(20, 21));
  for (const from of [0, 2, 4]) log.forget(at(from), at(from + 1));
  log.add(behindGap(11));
  const next = (from: number) => log.read(at(from), at(1000), 1_000_000, true)?.next;
  expect([10, 11, 14, 16, 20].map(next)).toEqual([16, 16, 16, undefined, 21]);
});
