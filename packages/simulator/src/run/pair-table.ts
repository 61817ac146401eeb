import { allPairs, pairName } from '../checks/feature-pairs.ts';
import { pairedFeatures } from './features.ts';

/** In how many clean seeds each pair of features has met. */
export interface PairCounts {
  /** The profile and the features of the runs. */
  readonly draw: string;
  readonly seeds: readonly number[];
  readonly pairs: Readonly<Record<string, number>>;
}

/** A pair that has not met in this many seeds of the swarm is a gap. */
export const GAP_SEEDS = 500;

/** `stored` is the JSON of earlier runs. Throws if it has no counts, or those of another draw. */
export function pairCounts(draw: string, stored: unknown = { draw, seeds: [], pairs: {} }): PairCounts {
  const counts = stored as PairCounts | null;
  if (!Array.isArray(counts?.seeds) || !counts.pairs) throw new Error('it is not a table of pairs');
  if (counts.draw !== draw) throw new Error(`it counts the seeds of '${counts.draw}', and this run has '${draw}'`);
  return counts;
}

export function addPairs(counts: PairCounts, seed: number, met: readonly string[]): PairCounts {
  const { draw, seeds, pairs } = counts;
  if (seeds.includes(seed)) return counts;
  return {
    draw,
    seeds: [...seeds, seed],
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
  const numbers = pairedFeatures.slice(1).map((_, at) => at + 1);
  const rows = pairedFeatures.map((second, at) => {
    const cells = pairedFeatures.slice(0, at).map((first) => pairs[pairName(first, second)] ?? 0);
    return row(`${String(at + 1).padStart(2)} ${second}`, cells);
  });
  return [
    row(`pairs in ${seeds.length} seeds`, numbers),
    ...rows,
    `pairs that have not met: ${unmetPairs(counts).length}`,
  ];
}
