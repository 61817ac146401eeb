import { expect, test } from 'vitest';
import { EARLIEST, expectedOffset, LATEST, NEWEST } from './expected-offset.ts';

const records = [30, 10, 50, 50, 20].map((timestamp, index) => ({ offset: 3 + index, timestamp }));

test.each([
  ['a time', 20, 3],
  ['a time between two', 31, 5],
  ['the newest time', 50, 5],
  ['a future time', 51, -1],
  ['the newest record', NEWEST, 5],
  ['the beginning', EARLIEST, 3],
  ['the end', LATEST, 8],
])('%s', (_what, target, offset) => expect(expectedOffset(records, target).offset).toBe(offset));

test('a partition without records', () => {
  expect([EARLIEST, LATEST, NEWEST, 5].map((target) => expectedOffset([], target).offset)).toEqual([0, 0, -1, -1]);
});
