import { describe, expect, test } from 'vitest';
import { typedDuration, typedNumber, typedPairs, typedSize, typedTime } from './typed.ts';

describe('a typed time', () => {
  test("is in the zone that it names, or else in the browser's", () => {
    expect(typedTime('2026-03-01T14:03Z')).toBe('2026-03-01T14:03:00.000Z');
    expect(typedTime('2026-03-01 14:03:07.12 +01:00')).toBe('2026-03-01T13:03:07.120Z');
    expect(typedTime('2026-03-01')).toBe(new Date(2026, 2, 1).toISOString());
    expect(typedTime('9:00', new Date(2026, 2, 1, 23))).toBe(new Date(2026, 2, 1, 9).toISOString());
  });

  test.each([
    ['2026-02-30', 'the calendar has no such day'],
    ['2026-13-01 10:00', 'the calendar has no such day'],
    ['24:00', 'a day goes from 00:00'],
    ['1969-12-31', 'timestamps begin in 1970'],
    ['2026-03-01 10:00+25:00', 'write its zone'],
    ['yesterday', 'write 14:03 for today'],
    ['', 'write 14:03 for today'],
  ])('%s is rejected', (text, why) => {
    expect(() => typedTime(text)).toThrow(why);
  });
});

test('a number is never rounded or guessed', () => {
  expect(typedNumber('81,204', 'offset')).toBe(81204);
  for (const text of ['9223372036854775807', '1e3', '1,5', '-1', ''])
    expect(() => typedNumber(text, 'offset')).toThrow('is not a valid offset');
});

test('sizes and durations have their units', () => {
  expect(['20 MB', '20MiB', '1.5 kB/s', '1000', '1TB'].map(typedSize)).toEqual([20e6, 20 * 2 ** 20, 1500, 1000, 1e12]);
  expect(['7 d', '15 min', '90s'].map(typedDuration)).toEqual([604_800_000, 900_000, 90_000]);
  expect(() => typedDuration('7')).toThrow('write 30 s');
});

test('a value may contain an equals sign', () => {
  expect(typedPairs('a=b=c\n\nd=', 'header')).toEqual([
    ['a', 'b=c'],
    ['d', ''],
  ]);
  expect(() => typedPairs('a', 'header')).toThrow('write one name=value');
});
