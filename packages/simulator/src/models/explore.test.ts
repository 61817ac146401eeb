import { expect, test } from 'vitest';
import { explore, type Model } from './explore.ts';

/** A counter that increments by itself and jumps on a fault. */
const counter = (bad: number, end = 100): Model<number> => ({
  starts: [0],
  moves: (state) => (state % 10 < 5 ? [{ what: 'up', to: state + 1 }] : []),
  faults: (state) => (state + 10 <= end ? [{ what: 'jump', to: state - (state % 10) + 10 }] : []),
  key: String,
  problem: (state) => (state === bad ? `it is ${state}` : undefined),
});

test('the path to a problem has the fewest faults, then the fewest moves', () => {
  const { problem, trace, isComplete } = explore(counter(22), { statesMax: 1000 });
  expect([problem, isComplete]).toEqual(['it is 22', false]);
  expect(trace).toEqual(['start 1', 'jump', 'jump', 'up', 'up']);
});

test('states are counted once, by the faults they need, until nothing is left', () => {
  expect(explore(counter(-1, 20), { statesMax: 1000 })).toEqual({
    states: [6, 6, 6],
    isComplete: true,
    problem: undefined,
    trace: [],
  });
});

test('a search that ends early says so, and does not count what it has not seen', () => {
  const { states, isComplete } = explore(counter(-1), { statesMax: 9 });
  expect([states, isComplete]).toEqual([[6, 3], false]);
});
