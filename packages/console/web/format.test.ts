import { describe, expect, test } from 'vitest';
import { bytes, count, duration, perSecond, share, visible } from './format.ts';

describe('figures', () => {
  test('only exactly 0 is 0 %, and only exactly 1 is 100 %', () => {
    expect([0, 0.0001, 0.01, 0.5, 0.99, 0.9999, 1].map(share)).toEqual([
      '0 %',
      '<1 %',
      '1 %',
      '50 %',
      '99 %',
      '>99 %',
      '100 %',
    ]);
    expect(perSecond(0.2)).toBe('<1/s');
  });

  test('counts are written as Intl writes them', () => {
    const values = [0, 0.4, 0.5, 999, 999.5, 1204, -1204.5, 100_000, 1_234_567.8, Number.MAX_SAFE_INTEGER];
    expect(values.map(count)).toEqual(
      values.map((value) => value.toLocaleString('en-US', { maximumFractionDigits: 0 })),
    );
  });

  test('what is unknown is a dash, never 0', () => {
    for (const written of [bytes, count, duration, perSecond, share]) expect(written(null)).toBe('–');
    expect(share(0 / 0)).toBe('–');
  });

  test('the unit changes before a number has four digits', () => {
    expect([0, 999, 999.6, 1200, 214_000, 999_600, 12_400_000].map(bytes)).toEqual([
      '0 B',
      '999 B',
      '1.0 kB',
      '1.2 kB',
      '214 kB',
      '1.0 MB',
      '12.4 MB',
    ]);
    expect([0, 3.14, 999.6, 59_600, 9_120_000, 604_800_000].map(duration)).toEqual([
      '0 s',
      '3.1 ms',
      '1 s',
      '1 min',
      '2 h 32 min',
      '7 d',
    ]);
  });
});

test('invisible and bidirectional characters are shown as escapes', () => {
  expect(visible('a\0b\u202ec\ud800d\x7f\n🙂')).toBe('a␀b\\u202ec\\ud800d\\u007f␊🙂');
  expect(visible('a\tb\r\n', true)).toBe('a\tb␍\n');
});
