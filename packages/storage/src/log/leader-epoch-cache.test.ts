import { expect, test } from 'vitest';
import { at, inEpoch } from '../testing/sample-log.ts';
import { LeaderEpochCache } from './leader-epoch-cache.ts';

function cache(...entries: [epoch: number, startOffset: number][]): LeaderEpochCache {
  const epochs = new LeaderEpochCache();
  for (const [epoch, startOffset] of entries) epochs.assign(inEpoch(epoch), at(startOffset));
  return epochs;
}

const pairs = (epochs: LeaderEpochCache) => epochs.entries.map(({ epoch, startOffset }) => [epoch, startOffset]);

test('an epoch without records is dropped', () => {
  expect(pairs(cache([1, 0], [2, 5], [4, 5], [3, 9]))).toEqual([
    [1, 0],
    [4, 5],
  ]);
});

test.each([
  [0, -1, 10],
  [1, 1, 20],
  [2, 1, 20],
  [3, 3, 50],
  [9, 3, 50],
])('for epoch %i it returns epoch %i, which ends at %i', (queries, epoch, endOffset) => {
  expect(cache([1, 10], [3, 20]).endOffsetFor(inEpoch(queries), at(50))).toEqual({ epoch, endOffset });
});

test('can be truncated at both ends', () => {
  const epochs = cache([1, 0], [2, 10], [3, 20]);
  epochs.truncateFromStart(at(15));
  expect(pairs(epochs)).toEqual([
    [2, 15],
    [3, 20],
  ]);
  epochs.truncateFromEnd(at(20));
  expect(pairs(epochs)).toEqual([[2, 15]]);
  expect([epochs.epochAt(at(14)), epochs.epochAt(at(19))]).toEqual([-1, 2]);
});

test('the checkpoint has the format of Kafka, and an incomplete one is rejected', () => {
  const bytes = cache([1, 0], [2, 10]).encode();
  expect(bytes.toString()).toBe('0\n2\n1 0\n2 10\n');
  expect(pairs(LeaderEpochCache.decode(bytes)!)).toEqual([
    [1, 0],
    [2, 10],
  ]);
  for (const text of [
    '',
    '0\n',
    '1\n1\n1 0\n',
    '0\n2\n1 0\n',
    '0\n2\n2 0\n1 10\n',
    '0\n1\nx 0\n',
    '0\n2\n1 10\n2 10\n',
  ]) {
    expect(LeaderEpochCache.decode(Buffer.from(text))).toBeUndefined();
  }
});
