import { allPairs, pairName } from '../checks/feature-pairs.ts';
import { features } from './features.ts';

/** In how many clean seeds each pair of features has met. */
export interface PairCounts {
  readonly seeds: number;
  readonly pairs: Readonly<Record<string, number>>;
}

/** A pair that has not met in this many seeds of the swarm is a gap. */
export const GAP_SEEDS = 500;
export const NO_PAIRS: PairCounts = { seeds: 0, pairs: {} };

export function addPairs({ seeds, pairs }: PairCounts, met: readonly string[]): PairCounts {
  return {
    seeds: seeds + 1,
    pairs: { ...pairs, ...Object.fromEntries(met.map((pair) => [pair, (pairs[pair] ?? 0) + 1])) },
  };
}

export function unmetPairs({ pairs }: PairCounts): string[] {
  return allPairs.filter((pair) => !pairs[pair]);
}

/** A triangle with a row for each feature. Its columns are the numbers of the earlier rows. */
export function pairTable(counts: PairCounts): string[] {
  const { seeds, pairs } = counts;
  const row = (name: string, cells: readonly number[]) =>
    (name.padEnd(24) + cells.map((cell) => String(cell).padStart(5)).join('')).trimEnd();
  const numbers = features.slice(1).map((_, at) => at + 1);
  const rows = features.map((second, at) => {
    const cells = features.slice(0, at).map((first) => pairs[pairName(first, second)] ?? 0);
    return row(`${String(at + 1).padStart(2)} ${second}`, cells);
  });
  return [row(`pairs in ${seeds} seeds`, numbers), ...rows, `pairs that have not met: ${unmetPairs(counts).length}`];
}
