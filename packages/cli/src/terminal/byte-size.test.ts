import { expect, test } from 'vitest';
import { formatByteSize, parseByteSize } from './byte-size.ts';

test.each([
  ['20MB', 20_000_000],
  ['50 MB', 50_000_000],
  ['20MiB', 20_971_520],
  ['1.5g', 1_500_000_000],
  ['1 TiB/s', 2 ** 40],
  ['512', 512],
  ['7kb', 7000],
])('%s is %d bytes', (text, bytes) => {
  expect(parseByteSize('throttle', text)).toBe(bytes);
});

test.each(['', 'MB', '-1', '20 M B', '5iB', '3 apples'])("'%s' is rejected", (text) => {
  expect(() => parseByteSize('throttle', text)).toThrow('expected a size such as 20MB');
});

test('a rate is checked for a thousands separator too', () => {
  expect(() => parseByteSize('max-rate', '1.000/s')).toThrow('thousands separator');
});

test('sizes are shown in the unit that fits', () => {
  expect([999, 1500, 20_500_000, 3e9].map(formatByteSize)).toEqual(['999 B', '1.5 kB', '20.5 MB', '3.0 GB']);
});
