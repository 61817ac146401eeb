import { expect, test } from 'vitest';
import { measureGrowth, type Sample } from './growth.ts';

const ROUNDS = 40;

function samplesOf(seriesAt: (round: number, index: number) => Sample['series'], nodes = 3): Sample[] {
  return Array.from({ length: 10 * ROUNDS }, (_, index) => {
    const round = 1 + Math.floor(index / 10);
    return { round, nodes, pid: 7, series: seriesAt(round, index) };
  });
}

const excessive = (samples: Sample[]) =>
  measureGrowth(samples, ROUNDS).flatMap(({ name, isExcessive }) => (isExcessive ? name : []));

test.each([
  ['uncachedBytes', 5],
  ['openFiles', 10],
  ['diskBytes', 10],
  ['metadataBytes', 10],
])('%s may grow by %i percent in a whole half', (name, percent) => {
  const rising = (perHalf: number) => samplesOf((round) => ({ [name]: 1000 + ((round - 18) * perHalf) / 20 }));
  expect(excessive(rising(10 * percent))).toEqual([]);
  expect(excessive(rising(10 * percent + 1))).toEqual([name]);
});

test('the warm-up, short peaks and samples with a fourth node do not count', () => {
  const steady = samplesOf((round, index) => ({ openFiles: index % 10 === 9 ? index : Math.min(round, 15) }));
  expect(excessive([...steady, ...samplesOf((round) => ({ openFiles: round }), 4)])).toEqual([]);
});

test('a restart or a lack of samples is an error', () => {
  const samples = samplesOf(() => ({ openFiles: 1 }));
  expect(() => excessive(samples.map((one) => (one.round > 30 ? { ...one, pid: 8 } : one)))).toThrow('restarted');
  expect(() => excessive(samples.slice(0, 300))).toThrow('too few');
});
