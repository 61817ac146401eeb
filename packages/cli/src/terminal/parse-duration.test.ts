import { expect, test } from 'vitest';
import { formatDuration, parseDuration } from './parse-duration.ts';

test.each([
  ['15s', 15_000],
  ['500ms', 500],
  ['1m30s', 90_000],
  ['250', 250],
  ['1.5m', 90_000],
  ['7d', 604_800_000],
  ['PT1H30M', 5_400_000],
  ['P1DT0H0M1.5S', 86_401_500],
])('%s is %d ms', (text, ms) => {
  expect(parseDuration('timeout', text)).toBe(ms);
});

test.each(['', 's', '1M', '-1s', '3y', 'P', 'P1M', 'PT', 'P1D2H'])("'%s' is rejected", (text) => {
  expect(() => parseDuration('timeout', text)).toThrow('expected a duration such as');
});

test('durations are shown in the unit that fits', () => {
  expect([0, 999, 1000, 90_500, 5_400_000, 864e5 * 3].map(formatDuration)).toEqual([
    '0ms',
    '999ms',
    '1s',
    '1.5m',
    '1.5h',
    '3d',
  ]);
});
