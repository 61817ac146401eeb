import { expect, test } from 'vitest';
import { lineDifferences } from './line-differences.ts';

const SIGNS = { kept: '', removed: '-', added: '+' };

test.each([
  ['a b', 'a b', 'a b'],
  ['a', 'a a', 'a +a'],
  ['a b c', 'b', '-a b -c'],
  ['a b c d e', 'a x c y d e', 'a -b +x c +y d e'],
])('from %s to %s', (older, newer, expected) => {
  const lines = lineDifferences(older.replaceAll(' ', '\n'), newer.replaceAll(' ', '\n'));
  expect(lines.map(({ change, text }) => SIGNS[change] + text).join(' ')).toBe(expected);
});
