import type { Instant, Timestamp } from '@moldau/core';
import { expect, test } from 'vitest';
import { HealthMonitor } from './health-monitor.ts';

const MINUTE = 60_000;
const healthy = { nodeId: 1, flushRunningMs: 0, loopDelayP99Micros: 0, diskTotalBytes: 1000, diskUsableBytes: 300 };

/** Returns what one monitor reports at each of these times. */
function seenAt<Found>(times: readonly number[], look: (watch: HealthMonitor, index: number) => Found): Found[] {
  let now = 0;
  const watch = new HealthMonitor({ now: () => now as Instant, wall: () => 0 as Timestamp });
  return times.map((time, index) => {
    now = time;
    return look(watch, index);
  });
}

test('an election is no trouble, two seconds without a controller are', () => {
  expect(seenAt([0, 1900, 2100], (watch, index) => watch.hasController(index === 0 ? 1 : -1))).toEqual([
    true,
    true,
    false,
  ]);
});

test('a late loop is trouble after a minute, a long flush at once', () => {
  const late = (watch: HealthMonitor) => watch.slow([{ ...healthy, loopDelayP99Micros: 300_000 }]).length;
  expect(seenAt([0, MINUTE / 2, MINUTE, 10 * MINUTE], late)).toEqual([0, 0, 1, 0]);
  expect(seenAt([0], (watch) => watch.slow([{ ...healthy, flushRunningMs: 7000 }]))).toEqual([
    [{ broker: 1, why: 'a flush takes 7s' }],
  ]);
});

test('leaders are elsewhere when more than a tenth are, for five minutes', () => {
  const times = [0, 4 * MINUTE, 5 * MINUTE];
  expect(seenAt(times, (watch) => watch.areLeadersElsewhere('', 11, 100))).toEqual([false, false, true]);
  expect(seenAt(times, (watch) => watch.areLeadersElsewhere('', 10, 100))).toEqual([false, false, false]);
});

test('a disk fills when ten minutes say that it has less than a day', () => {
  const filling = (usable: readonly number[]) =>
    seenAt([0, MINUTE, 10 * MINUTE], (watch, index) =>
      watch.filling([{ ...healthy, diskUsableBytes: usable[index]! }]),
    );
  expect(filling([300, 299, 290])).toEqual([[], [], [{ broker: 1, fullInMs: 290 * MINUTE }]]);
  expect([filling([300, 300, 299]).flat(), filling([900, 800, 700]).flat()]).toEqual([[], []]);
});
