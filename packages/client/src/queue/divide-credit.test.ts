import { expect, test } from 'vitest';
import { divideCredit } from './divide-credit.ts';

const idle = (credit = 0) => ({ credit, more: false });
const busy = (credit = 0) => ({ credit, more: true });

test('idle brokers share the free slots, and each may deliver at least one record', () => {
  expect(divideCredit([idle()], 16, 0)).toEqual([16]);
  expect(divideCredit([idle(), idle(), idle()], 16, 0)).toEqual([5, 5, 5]);
  expect(divideCredit([idle(), idle(), idle()], 1, 0)).toEqual([1, 1, 1]);
});

test('a full worker grants nothing new, and lowers what it has granted to one', () => {
  expect(divideCredit([idle(5), idle(0), busy(0)], 0, 0)).toEqual([1, 0, 0]);
});

test('brokers with a backlog get exactly the slots that are not promised yet', () => {
  expect(divideCredit([busy(3), idle(5), busy(0)], 10, 0)).toEqual([7, 1, 3]);
});

test('a single slot goes to each backlog in turn', () => {
  const chosen = [0, 1, 2].map((turn) => divideCredit([busy(), busy(), busy()], 1, turn).indexOf(1));
  expect(chosen.toSorted()).toEqual([0, 1, 2]);
});
