import type { Instant } from '@moldau/core';
import { expect, test } from 'vitest';
import { OffsetAges } from './offset-ages.ts';

function setUp() {
  let now = 0;
  const ages = new OffsetAges({ now: () => now as Instant });
  return (at: number, offset: number, highWatermark: number) => {
    now = at;
    return ages.observe('orders-0 mail', offset, highWatermark);
  };
}

test('an offset is as old as the first observation that included it', () => {
  const observe = setUp();
  expect(observe(0, 0, 0)).toBe(0);
  expect(observe(10, 0, 5)).toBe(0);
  expect(observe(20, 0, 9)).toBe(10);
  expect(observe(30, 4, -1)).toBe(20);
  expect(observe(40, 5, 9)).toBe(20);
  expect(observe(50, 9, 9)).toBe(0);
});

test('a stuck offset keeps its age for days, and later offsets stay accurate to a tenth of that time', () => {
  const observe = setUp();
  const minutes = 3000;
  for (let minute = 0; minute <= minutes; minute++)
    expect(observe(minute * 60_000, 0, minute + 1)).toBe(minute * 60_000);
  const age = observe(minutes * 60_000, 1000, minutes + 1) / 60_000;
  expect(age).toBeLessThanOrEqual(2000);
  expect(age).toBeGreaterThan(2000 - minutes / 10);
});

test('the offsets of a recreated topic are new', () => {
  const observe = setUp();
  observe(0, 0, 500);
  expect(observe(60_000, 0, 3)).toBe(0);
});
