import { expect, test } from 'vitest';
import type { Frame, FrameMemory } from './ports.ts';
import { testPool } from './testing/test-pool.ts';

const KB = 1024;
const MB = 1024 * KB;

function whole(pool: FrameMemory, bytes = MB): Frame {
  const frame = pool.take(bytes)!;
  frame.bytes.fill(1);
  frame.finish();
  return frame;
}

const isPoisoned = ({ bytes }: Frame) => bytes[0] === 0xdb && bytes.at(-1) === 0xdb;

test('memory is used again when the last hold on any part of it is released', () => {
  const { pool, frames } = testPool();
  const frame = whole(pool);
  const holds = [frame, pool.hold(frame.bytes.subarray(10, 20))!, pool.hold(frame.bytes.subarray(20))!];
  for (const hold of holds) {
    expect(isPoisoned(frame)).toBe(false);
    hold.release();
  }
  expect(isPoisoned(frame)).toBe(true);
  expect(whole(pool, MB - 1000).bytes.buffer === frame.bytes.buffer).toBe(true);
  expect(frames).toEqual({ fresh: 1, pool: 1 });
});

test('a hold that is released twice takes nothing from others, nor from the next owner of the memory', () => {
  const { pool } = testPool();
  const first = whole(pool);
  const hold = pool.hold(first.bytes)!;
  first.release();
  first.release();
  expect(isPoisoned(first)).toBe(false);
  hold.release();
  const next = whole(pool);
  hold.release();
  first.release();
  expect(isPoisoned(next)).toBe(false);
});

test('a hold on memory that has come back is a broken invariant; ordinary memory needs none', () => {
  const { pool } = testPool();
  const frame = whole(pool);
  frame.release();
  expect(() => pool.hold(frame.bytes)).toThrow('went back to the pool');
  expect(pool.hold(Buffer.alloc(MB))).toBeUndefined();
});

test('has frames from 8 KiB to 8 MiB, and wastes a third at most', () => {
  const { pool } = testPool();
  expect([pool.take(8 * KB - 1), pool.take(8 * MB + 1)]).toEqual([undefined, undefined]);
  const sizes = [8 * KB, 64 * KB, 64 * KB + 1, 96 * KB + 1, MB, MB + 1, 8 * MB].map(
    (bytes) => whole(pool, bytes).bytes,
  );
  expect(sizes.map(({ buffer }) => buffer.byteLength / KB)).toEqual([8, 64, 96, 128, 1024, 1536, 8192]);
});

test('has 64 MiB for unfinished frames, of which each counts once', () => {
  const { pool } = testPool();
  const [first] = Array.from({ length: 8 }, () => pool.take(8 * MB));
  expect(pool.take(MB)).toBeUndefined();
  first!.finish();
  first!.finish();
  expect([pool.take(8 * MB) === undefined, pool.take(MB) === undefined]).toEqual([false, true]);
});

test('keeps 32 MiB at most, then only what is used, and at last neither memory nor a timer', () => {
  const { pool, freeBytes, letTimePass, timers } = testPool();
  for (const frame of Array.from({ length: 40 }, () => whole(pool))) frame.release();
  expect(freeBytes()).toBe(32 * MB);
  for (let look = 0; look < 2; look++) {
    whole(pool).release();
    letTimePass();
  }
  expect(freeBytes()).toBe(MB);
  letTimePass();
  expect([freeBytes(), timers.size]).toEqual([0, 0]);
});

test('when it is closed, what comes back starts no timer', () => {
  const { pool, freeBytes, timers } = testPool();
  const [early, late] = [whole(pool), whole(pool)];
  early.release();
  pool.close();
  late.release();
  expect([freeBytes(), timers.size]).toEqual([0, 0]);
});
