import { expect, test } from 'vitest';
import { allPairs } from '../checks/feature-pairs.ts';
import { pairCounts } from './pair-table.ts';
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
  seed: 1,
  outcome: 'clean',
  problem: '',
  counts,
  faults: { pause: 2 },
  effects: {},
  bounds: {},
  features: [],
  pairs: [],
  planned: 2,
  onlyFaults: undefined,
  compared: { order: 5 },
  events: 10,
  hash: '',
  options: '',
  trace: [],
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
  const seeds = Array.from({ length: 498 }, (_, index) => 1000 + index);
  const summary = new Summary(true, {
    draw: 'swarm',
    seeds,
    pairs: Object.fromEntries(others.map((pair) => [pair, 1])),
  });
  summary.add(clean);
  summary.add(clean);
  expect(summary.exitCode).toBe(0);
  summary.add({ ...clean, seed: 2 });
  expect(summary.exitCode).toBe(4);
  expect(summary.tables([])).toContain('pairs that have not met: 1');
  summary.add({ ...clean, seed: 3, pairs: [last!] });
  expect(summary.exitCode).toBe(0);
});

test('the summary counts the bounds that were reached, and names the others', () => {
  const summary = new Summary();
  summary.add({ ...clean, bounds: { writes: 3 } });
  summary.add({ ...clean, bounds: { writes: 4, requests: 1 } });
  const lines = summary.tables([], ['requests', 'transfers', 'writes']);
  expect(lines).toContainEqual(expect.stringMatching(/^writes +7 +2$/));
  expect(lines).toContain('bounds that no seed has reached: transfers');
});

test('the pairs of another draw, or another file, are not continued', () => {
  expect(() => pairCounts('swarm', pairCounts('everything'))).toThrow("it counts the seeds of 'everything'");
  for (const other of [null, { 1: 'a hash' }]) expect(() => pairCounts('swarm', other)).toThrow('not a table of pairs');
});
