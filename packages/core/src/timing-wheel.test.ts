import { expect, test } from 'vitest';
import type { Instant } from './ids.ts';
import { TimingWheel } from './timing-wheel.ts';

test('deadlines expire in order, those beyond one revolution too, and canceled ones never', () => {
  const wheel = new TimingWheel(1000 as Instant);
  const expired: [deadline: number, now: number][] = [];
  const add = (deadline: number) => wheel.add(deadline as Instant, { expired: (now) => expired.push([deadline, now]) });
  for (const deadline of [31_000, 1500, 1200, 900]) add(deadline);
  const cancelled = add(1300);
  expect(wheel.cancel(cancelled)).toBe(true);
  expect(wheel.cancel(cancelled)).toBe(false);
  for (let next = wheel.next(); next !== undefined; next = wheel.next()) wheel.advance(next);
  expect(expired).toEqual([
    [900, 1000],
    [1200, 1200],
    [1500, 1500],
    [31_000, 31_000],
  ]);
  expect(wheel.size).toBe(0);
});

test('after a long pause everything due expires at once', () => {
  const wheel = new TimingWheel(0 as Instant);
  let expired = 0;
  for (let deadline = 0; deadline < 20_000; deadline += 100)
    wheel.add(deadline as Instant, { expired: () => expired++ });
  wheel.advance(15_000 as Instant);
  expect([expired, wheel.size]).toEqual([151, 49]);
});
