import type { Feature } from './features.ts';

/**
 * The minimum activity of a run, such as a fault every 5 s and 50 records per second. With less, its outcome is
 * `unknown`.
 */
export const REQUIRED_COUNTS = {
  nodes: 3,
  seconds: 60,
  crashes: 2,
  lossyCrashes: 1,
  cuts: 2,
  leaderChanges: 3,
  faults: 12,
  acknowledged: 3000,
  regionBytes: 10_000,
} as const;

export type Counts = Record<keyof typeof REQUIRED_COUNTS, number>;

export type Outcome = 'clean' | 'broken' | 'stuck' | 'nondeterministic' | 'unknown';

export interface SeedResult {
  readonly seed: number;
  readonly outcome: Outcome;
  /** What went wrong or what is missing. It is empty for a clean run. */
  readonly problem: string;
  readonly features: readonly Feature[];
  /** The pairs of features that acted on one partition before its records were checked. */
  readonly pairs: readonly string[];
  readonly counts: Counts;
  /** How often each fault took effect, by name. */
  readonly faults: Readonly<Record<string, number>>;
  /** How often faults caused each of their intended states, such as `stale leader`. */
  readonly effects: Readonly<Record<string, number>>;
  /** How often each queue or buffer of the nodes was full, by the label of `bound_reached_total`. */
  readonly bounds: Readonly<Record<string, number>>;
  /** The number of planned faults, whether or not they took effect. */
  readonly planned: number;
  /** The faults to which the run was restricted, if any. */
  readonly onlyFaults: readonly number[] | undefined;
  /** The number of comparisons of each check, by name. */
  readonly compared: Readonly<Record<string, number>>;
  readonly events: number;
  /** The trace hash, which is equal for two runs of one seed. */
  readonly hash: string;
  /** The RunOptions that were drawn from the seed, as JSON. */
  readonly options: string;
  /** The last events of a run that is not clean. */
  readonly trace: readonly string[];
}

/** Lists the counts that are below REQUIRED_COUNTS and the checks that compared nothing. Empty if there are none. */
export function missing({ counts, compared }: Pick<SeedResult, 'counts' | 'compared'>): string {
  const few = Object.entries(REQUIRED_COUNTS)
    .filter(([name, required]) => counts[name as keyof Counts] < required)
    .map(([name, required]) => `${name} ${counts[name as keyof Counts]} of ${required}`);
  const idle = Object.entries(compared)
    .filter(([, times]) => times === 0)
    .map(([name]) => `'${name}' compared nothing`);
  return [...few, ...idle].join(', ');
}
