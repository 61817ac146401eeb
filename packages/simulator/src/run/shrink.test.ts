import { expect, test } from 'vitest';
import { shrink } from './shrink.ts';

test('only the items that the failure needs remain', async () => {
  const needs =
    (...needed: number[]) =>
    async (kept: readonly number[]) =>
      needed.every((number) => kept.includes(number));
  expect(await shrink(20, needs(3, 17))).toEqual([3, 17]);
  expect(await shrink(7, needs(6))).toEqual([6]);
  expect(await shrink(5, needs())).toEqual([]);
  expect(await shrink(0, needs())).toEqual([]);
});
