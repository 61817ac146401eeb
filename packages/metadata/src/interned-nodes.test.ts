import { expect, test } from 'vitest';
import { internedNodes } from './interned-nodes.ts';

test('equal lists share one array, which is a copy of the argument', () => {
  const given = [3, 1, 2];
  const kept = internedNodes(given);
  given.push(4);
  expect(kept).toEqual([3, 1, 2]);
  expect(internedNodes([3, 1, 2])).toBe(kept);
  expect(internedNodes([3, 2, 1])).toEqual([3, 2, 1]);
  expect(internedNodes([])).toBe(internedNodes([]));
});

test('lists stay correct when thousands of them evict each other', () => {
  const lists = Array.from({ length: 5000 }, (_, i) => [i, i + 1, i % 7]);
  expect(lists.map(internedNodes)).toEqual(lists);
  expect(lists.map(internedNodes)).toEqual(lists);
});
