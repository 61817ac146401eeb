import { expect, test } from 'vitest';
import { tally } from './glass-writer.ts';

const log = (...numbers: number[]) => numbers.map((number, offset) => ({ number, offset }));

test.each([
  ['all there, and one more that was never acknowledged', log(1, 2, 3, 4), 3, 0],
  ['the last is lost', log(1, 2), 2, 0],
  ['two have changed places', log(1, 3, 2), 1, 1],
  ['one is there twice', log(1, 2, 3, 3), 3, 1],
])('of three records %s', (_, read, found, disordered) => {
  expect(tally(log(1, 2, 3), read)).toEqual({ acknowledged: 3, found, disordered });
});

test('a record that was acknowledged without an offset may be at any offset', () => {
  const acknowledged = [2, 7].map((number) => ({ number, offset: -1 }));
  expect(tally(acknowledged, log(1, 2)).found).toBe(1);
});
