import { expect, test } from 'vitest';
import { lagStatusOf, worstLagStatus } from './lag-status.ts';

const TEN = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];
const LONG_AGO = -1_000_000;
const rising = TEN.map((step) => 100 + 10 * step);
const level = TEN.map(() => 100);

/** Commits 10 s apart, the first at 0. */
function statusOf(offsets: number[], lags: number[], { silentS = 1, lag = 5, caughtUpAt = LONG_AGO } = {}): string {
  const commits = offsets.map((offset, index) => ({ offset, at: index * 10_000, lag: lags[index]! }));
  return lagStatusOf({ commits, lag, caughtUpAt }, commits.at(-1)!.at + silentS * 1000);
}

test('ok: there is no lag, whatever came before', () => {
  expect(statusOf(level, rising, { lag: 0, silentS: 9999 })).toBe('ok');
});

test('stopped: silent for longer than its window, and behind for two minutes', () => {
  expect(statusOf(rising, level.with(3, 0), { silentS: 91 })).toBe('stopped');
  expect(statusOf(rising, level.with(3, 0), { silentS: 90 })).toBe('ok');
  expect(statusOf([100], [0], { silentS: 3600, caughtUpAt: 3_600_000 - 120_001 })).toBe('stopped');
  expect(statusOf([100], [0], { silentS: 3600, caughtUpAt: 3_600_000 - 120_000 })).toBe('ok');
});

test('rewound: until the previous offset is reached again', () => {
  expect(statusOf([100, 20, 99], [0, 80, 1])).toBe('rewound');
  expect(statusOf([100, 20, 100], [0, 80, 1])).toBe('ok');
  expect(statusOf([100, 20], [0, 80], { silentS: 11 })).toBe('stopped');
});

test('stalled: it commits the same offset again and again', () => {
  expect(statusOf(level, rising)).toBe('stalled');
  expect(statusOf(level, rising.with(0, 0))).toBe('ok');
  expect(statusOf(level.slice(1), rising)).toBe('ok');
});

test('slow: it moves, and its lag never falls', () => {
  expect(statusOf(rising, rising)).toBe('slow');
  expect(statusOf(rising, level)).toBe('slow');
  expect(statusOf(rising, rising.with(5, 139))).toBe('ok');
  expect(statusOf(rising.slice(1), rising)).toBe('ok');
});

test('a group has the worst status of its partitions', () => {
  expect(worstLagStatus(worstLagStatus('slow', 'stalled'), 'ok')).toBe('stalled');
  expect(worstLagStatus('stopped', 'rewound')).toBe('stopped');
});
