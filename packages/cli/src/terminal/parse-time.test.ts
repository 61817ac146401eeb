import { timeOf } from '@moldau/operations';
import { expect, test, vi } from 'vitest';
import { parseTime } from './parse-time.ts';

const noon = Date.UTC(2026, 0, 31, 12);

test.each([
  ['1700000000000', 1_700_000_000_000],
  ['2026-01-31', Date.UTC(2026, 0, 31)],
  ['2026-01-31T12:00:00Z', noon],
  ['2026-01-31t12:00:00.250z', noon + 250],
  ['2026-01-31T12:00', noon],
  ['2026-01-31 12:00', noon],
  ['2026-01-31 13:00:00 +0100', noon],
  ['2026-01-31T07:00-05:00', noon],
  ['2028-02-29', Date.UTC(2028, 1, 29)],
])('%s is the same time on every machine', (text, time) => expect(parseTime('at', text)).toBe(time));

test.each(['-1', 'foo 3', '12:00', '2026-13-40', '2026-01-31T25:00', '31.1.2026', '2026-1-31', ''])(
  "'%s' is rejected",
  (text) => expect(() => parseTime('at', text)).toThrow(`--at ${text}: give a time as`),
);

test('days that do not exist are rejected', () => {
  for (const text of ['2026-02-30', '2026-02-29T12:00Z'])
    expect(() => timeOf(text, Date.now())).toThrow('2026-02 has 28 days');
  expect(() => timeOf('2026-04-31', Date.now())).toThrow('2026-04 has 30 days');
  expect(() => timeOf('1969-07-20', Date.now())).toThrow('the time must not be before 1970');
});

test('seconds are not taken for milliseconds', () => {
  expect(() => timeOf('1772323200', noon)).toThrow('1772323200 ms are in the year 1970; 1772323200000 is 2026-03-01');
  expect(timeOf('1970-01-21T12:18:43Z', noon)).toBe(1_772_323_000);
});

test('a date without dashes is not taken for milliseconds', () => {
  expect(() => timeOf('20260301', Date.now())).toThrow(/write the date as 2026-03-01$/);
  expect(() => timeOf('202603011230', Date.now())).toThrow(/write the date as 2026-03-01T12:30$/);
  expect(() => timeOf('20260301123045', Date.now())).toThrow(/write the date as 2026-03-01T12:30:45$/);
  expect(timeOf('2026030112304', Date.now())).toBe(2_026_030_112_304);
});

test.each([
  ['2026', '2026-01-01'],
  ['1999', '1999-01-01'],
  ['2062', '2062-01-01'],
  ['202603', '2026-03-01'],
  ['202512', '2025-12-01'],
])('%s is not taken for milliseconds', (text, date) => {
  expect(() => parseTime('start', text)).toThrow(
    `--start ${text}: a number counts as ms since 1970; write the date as ${date}`,
  );
});

test.each([
  ['2062-01-01', true],
  ['2026-02-01', true],
  ['2026-01-31T13:00', true],
  ['2026-01-31T12:00-01:00', true],
  ['2206-01-31 12:00', true],
  [`${noon * 10}`, true],
  ['2026-01-31T12:00:30', false],
  ['2026-01-31T13:00+01:00', false],
  ['0', false],
  ['1000', false],
])('%s gets a warning about the future: %s', (text, isFuture) => {
  vi.spyOn(Date, 'now').mockReturnValue(noon);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  parseTime('start', text);
  expect(/^warning: --start .* in the future/.test(stderr.mock.calls.join())).toBe(isFuture);
});
