import { percentile } from '../../kit/statistics.ts';

/** The other series have no limit, and help to find the cause. */
const GROWTH_MAX: Readonly<Record<string, number>> = {
  uncachedBytes: 0.05,
  openFiles: 0.1,
  diskBytes: 0.1,
  metadataBytes: 0.1,
};
const WINDOW_SAMPLES_MIN = 5;

export interface Sample {
  /** The first round is 1. */
  readonly round: number;
  readonly nodes: number;
  readonly pid: number;
  readonly series: Readonly<Record<string, number>>;
}

export interface Growth {
  readonly name: string;
  readonly description: string;
  readonly isExcessive: boolean;
}

/**
 * Compares the medians of the last quarters of both halves, which are a whole half apart. Only samples with three nodes
 * count. Throws if there are too few, or if the node was restarted. A single sample would say little, because the disk
 * use rises until the node trims its journal.
 */
export function measureGrowth(samples: readonly Sample[], rounds: number): Growth[] {
  const windows = [rounds / 2, rounds].map((last) =>
    samples.filter(({ round, nodes }) => nodes === 3 && round <= last && round > last - rounds / 8),
  );
  if (windows.some(({ length }) => length < WINDOW_SAMPLES_MIN)) throw new Error('there are too few samples');
  if (new Set(windows.flat().map(({ pid }) => pid)).size > 1) throw new Error('the measured node was restarted');
  return Object.keys(samples[0]!.series).map((name) => {
    const median = (window: readonly Sample[]) =>
      percentile(
        window.map(({ series }) => series[name]!),
        0.5,
      );
    const [before, after] = windows.map(median) as [number, number];
    const growth = after === before ? 0 : (after - before) / before;
    const description = `${name} ${before} to ${after} (${growth < 0 ? '' : '+'}${(100 * growth).toFixed(1)} %)`;
    return { name, description, isExcessive: growth > (GROWTH_MAX[name] ?? Number.POSITIVE_INFINITY) };
  });
}
