import { expect, test } from 'vitest';
import { layOut } from './step-layout.ts';

test('steps lie below their parents and beside each other, and an edge that skips a row runs between the columns', () => {
  const parents = [[], [0], [], [1, 2], [3], [3]];
  const { boxes, edges, width, height } = layOut(parents.map((each, index) => ({ parents: each, height: 30 + index })));
  expect(boxes.map(({ left, top }) => `${left} ${top}`)).toEqual(['0 0', '0 60', '284 0', '0 119', '0 180', '284 180']);
  expect([width, height]).toEqual([568, 215]);
  expect(edges.map((path) => /(\d+) \d+V/.exec(path)?.[1])).toEqual([
    undefined,
    undefined,
    '270',
    undefined,
    undefined,
  ]);
});
