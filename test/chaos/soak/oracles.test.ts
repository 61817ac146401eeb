import { expect, test } from 'vitest';
import { allDone, inOrder, type Oracle, runningSums, valueAt } from './oracles.ts';

function reachedAfter(oracle: Oracle, numbers: number[], offsets = numbers): number {
  for (const [index, number] of numbers.entries())
    oracle.take({ partition: 1, offset: offsets[index]!, value: Buffer.from(valueAt(1, number)) });
  return oracle.reached[1]!;
}

test('a sequence has no gap, no duplicate and no record at another offset', () => {
  expect(reachedAfter(inOrder(), [0, 1, 2])).toBe(3);
  expect(() => reachedAfter(inOrder(), [0, 2])).toThrow('offset 2 where 1 is next');
  expect(() => reachedAfter(inOrder(), [0, 0])).toThrow('offset 0 where 1 is next');
  expect(() => reachedAfter(inOrder(), [0, 0], [0, 1])).toThrow('at offset 1');
});

test('jobs may repeat and overtake each other, but a lost one stops the progress', () => {
  expect(reachedAfter(allDone(), [1, 0, 0, 2])).toBe(3);
  expect(reachedAfter(allDone(), [0, 2, 3])).toBe(1);
});

test('each running sum arrives once and is exact', () => {
  expect(reachedAfter(runningSums(), [190, 780])).toBe(40);
  for (const sums of [[190, 190], [780], [190, 779]])
    expect(() => reachedAfter(runningSums(), sums)).toThrow('the sum');
});
