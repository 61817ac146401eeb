import { expect, test } from 'vitest';
import { allPairs } from '../checks/feature-pairs.ts';
import type { SeedResult } from './seed-result.ts';
import { Summary } from './summary.ts';

const counts = {
  nodes: 3,
  seconds: 70,
  crashes: 2,
  lossyCrashes: 1,
  regionBytes: 10_000,
  cuts: 2,
  leaderChanges: 3,
  faults: 12,
  acknowledged: 1000,
};
const clean: SeedResult = {
  ...{
    seed: 1,
    outcome: 'clean',
    problem: '',
    counts,
    faults: { pause: 2 },
    effects: {},
    features: [],
    pairs: [],
    planned: 2,
    onlyFaults: undefined,
    compared: { order: 5 },
  },
  ...{ events: 10, hash: '', options: '', trace: [] },
};

function exitCodeOf(...results: readonly SeedResult[]): number {
  const summary = new Summary();
  for (const result of results) summary.add(result);
  return summary.exitCode;
}

test('the worst outcome decides the exit code', () => {
  expect(exitCodeOf(clean)).toBe(0);
  expect(exitCodeOf(clean, { ...clean, outcome: 'unknown' })).toBe(4);
  expect(exitCodeOf({ ...clean, outcome: 'unknown' }, { ...clean, outcome: 'stuck' }, clean)).toBe(2);
  expect(exitCodeOf()).toBe(4);
});

test('a pair that has not met in 500 clean seeds, counted over several runs, is a gap', () => {
  const [last, ...others] = allPairs;
  const summary = new Summary(true, { seeds: 498, pairs: Object.fromEntries(others.map((pair) => [pair, 1])) });
  summary.add(clean);
  expect(summary.exitCode).toBe(0);
  summary.add(clean);
  expect(summary.exitCode).toBe(4);
  expect(summary.tables([])).toContain('pairs that have not met: 1');
  summary.add({ ...clean, pairs: [last!] });
  expect(summary.exitCode).toBe(0);
});
