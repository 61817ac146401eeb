import type { Offset } from '@moldau/core';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { at } from '../testing/sample-log.ts';
import { OffsetMap } from './offset-map.ts';

const SECRET = Buffer.alloc(16, 7);

function keyOf(name: number) {
  const bytes = Buffer.from(String(name));
  return { bytes, start: 0, end: bytes.length };
}

async function add(map: OffsetMap, name: number, offset: number, pause = async () => {}): Promise<void> {
  if (!map.isReadyFor(1)) await map.grow(1, pause);
  map.add(keyOf(name), at(offset));
}

/** Most offsets are consecutive. The gaps reach beyond the bits for replaced offsets, and beyond 32 bits. */
const gap = fc.oneof(
  { arbitrary: fc.constant(1), weight: 200 },
  { arbitrary: fc.constantFrom(2, 9, 1000, 2 ** 31), weight: 5 },
);
const logs = fc
  .integer({ min: 0, max: 200 })
  .chain((keys) => fc.array(fc.record({ name: fc.nat(keys), gap }), { minLength: 1, maxLength: 400, size: 'max' }));

test('the map agrees with a plain Map that holds as many keys', async () => {
  const sizes = fc.constantFrom(1, 100, 1000, 4000, 1 << 20);
  await fc.assert(
    fc.asyncProperty(logs, fc.constantFrom(0, 2 ** 40), sizes, async (steps, start, bytesMax) => {
      let end = start;
      const records = steps.map(({ name, gap }) => {
        end += gap;
        return { name, offset: at(end) };
      });
      const map = new OffsetMap(end - start, bytesMax, SECRET);
      const keysMax = Math.max(Math.floor((bytesMax * 3) / 80), 1);
      const model = new Map<number, Offset>();
      let fullAt: Offset | undefined;
      let firstRepeatAt: Offset | undefined;
      for (const { name, offset } of records) {
        await add(map, name, offset);
        if (fullAt !== undefined) continue;
        if (model.has(name)) firstRepeatAt ??= offset;
        if (offset - records[0]!.offset >= 2 ** 32 || (!model.has(name) && model.size === keysMax)) fullAt = offset;
        else model.set(name, offset);
      }
      map.flush();
      expect([map.fullAt, map.firstRepeatAt]).toEqual([fullAt, firstRepeatAt]);

      const lastOf = (name: number) => model.get(name) ?? -1;
      expect(records.map(({ name }) => map.get(keyOf(name)))).toEqual(records.map(({ name }) => lastOf(name)));
      const withEarlier = [...records, ...records.map(({ name }) => ({ name, offset: at(start) }))];
      const replaced = withEarlier.filter(({ name, offset }) => lastOf(name) > offset);
      expect(withEarlier.filter(({ name, offset }) => map.isReplaced(keyOf(name), offset))).toEqual(replaced);
      const offsets = new Set(replaced.map(({ offset }) => offset - start).filter((distance) => distance > 0));
      const wrong = records.filter(
        ({ offset }) =>
          map.areAllReplaced(at(offset - 1), at(offset + 1)) &&
          ![-1, 0, 1].every((i) => offsets.has(offset - start + i)),
      );
      expect(wrong).toEqual([]);
    }),
  );
});

test('a range is replaced only if each of its offsets was added and has a successor', async () => {
  const map = new OffsetMap(10, 1000, SECRET);
  for (const offset of [10, 11, 12, 14, 15]) await add(map, 0, offset);
  map.flush();
  const isReplaced = (from: number, last: number) => map.areAllReplaced(at(from), at(last));
  expect([isReplaced(10, 12), isReplaced(14, 14)]).toEqual([true, true]);
  expect([isReplaced(9, 12), isReplaced(10, 14), isReplaced(14, 15)]).toEqual([false, false, false]);
});

test('a large map yields while it grows, and loses no key', async () => {
  const names = Array.from({ length: 50_000 }, (_, name) => name);
  const map = new OffsetMap(2 ** 30, 4 << 20, SECRET);
  const pause = vi.fn(async () => {});
  for (const name of names) await add(map, name, name, pause);
  map.flush();
  expect(pause.mock.calls.length).toBeGreaterThanOrEqual(8);
  expect(names.filter((name) => map.get(keyOf(name)) !== name)).toEqual([]);
});

test.each([1000, 1 << 20, 128 << 20])('the arrays for any number of offsets fit into %i bytes', (bytesMax) => {
  for (const offsets of [1, 1000, 5_000_000, 2 ** 50]) {
    const { bytes } = new OffsetMap(offsets, bytesMax, SECRET);
    expect(bytes).toBeLessThanOrEqual(bytesMax);
  }
});
