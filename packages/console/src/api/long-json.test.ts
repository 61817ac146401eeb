import type { Instant, Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import { sortByName } from '../cache/sort-by-name.ts';
import { slicerOf, type Time } from '../time-slicer.ts';
import { jsonInSlices, pageOf } from './long-json.ts';

/** A clock that advances 0.1 ms per read. `looks` counts the reads in each event-loop iteration. */
function slowWorld(): Time & { readonly looks: number[] } {
  let now = 0;
  const looks = [0];
  const look = () => {
    looks[looks.length - 1]!++;
    now += 0.1;
    return now as Instant;
  };
  let isTurnDue = false;
  const at = (_: Instant, callback: () => void) => {
    if (!isTurnDue)
      setImmediate(() => {
        isTurnDue = false;
        looks.push(0);
      });
    isTurnDue = true;
    const immediate = setImmediate(callback);
    return { cancel: () => clearImmediate(immediate) };
  };
  return { clock: { now: look, wall: () => 0 as Timestamp }, timers: { at }, looks };
}

const rows = Array.from({ length: 45_000 }, (_, index) => ({ name: `t${(index * 7919) % 45_000}` }));
const nameOf = ({ name }: { readonly name: string }) => name;

test('a long list is the same text in slices', async () => {
  const value = { first: 1, rows, none: undefined, few: [1, 2] };
  const pieces = await Array.fromAsync(jsonInSlices(slowWorld(), value));
  expect([pieces.join(''), pieces.length > 100]).toEqual([JSON.stringify(value), true]);
});

test('concurrent requests share one time slice per event-loop iteration', async () => {
  const world = slowWorld();
  await Promise.all(Array.from({ length: 64 }, () => slicerOf(world).each(Array(20).keys(), () => {})));
  expect(Math.max(...world.looks.slice(1)) * 0.1).toBeLessThanOrEqual(5);
});

test('pages of 20,000 rows follow each other without a gap', async () => {
  const sorted = await sortByName(slicerOf(slowWorld()), rows, nameOf);
  const first = pageOf(sorted, nameOf, undefined);
  const second = pageOf(sorted, nameOf, first.next);
  const third = pageOf(sorted, nameOf, second.next);
  expect([first.rows.length, third.next, pageOf(sorted, nameOf, 'u').rows]).toEqual([20_000, undefined, []]);
  expect([first, second, third].flatMap((page) => page.rows.map(nameOf)).join()).toBe(rows.map(nameOf).sort().join());
});
