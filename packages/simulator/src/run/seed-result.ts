/** What every seed must have lived through to count, else it is `unknown`: a fault each 5 s, 50 records each second. */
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
  /** What went wrong, or what is missing; empty when clean. */
  readonly problem: string;
  readonly counts: Counts;
  /** Faults that took effect, by name. */
  readonly faults: Readonly<Record<string, number>>;
  /** How often faults brought about the states that they are meant to, by name. */
  readonly effects: Readonly<Record<string, number>>;
  /** Faults in the plan, whether they took effect or not. */
  readonly planned: number;
  /** Those that were let happen; undefined: all. */
  readonly onlyFaults: readonly number[] | undefined;
  /** How much each check has compared, by name. */
  readonly compared: Readonly<Record<string, number>>;
  readonly events: number;
  /** Equal for two runs of one seed. */
  readonly hash: string;
  /** Everything drawn from the seed that decides what kind of run it is. */
  readonly options: string;
  /** The last events, where something went wrong. */
  readonly trace: readonly string[];
}

/** What a clean run lacks to prove anything; empty when nothing. A check that compared nothing has proved nothing. */
export function missing({ counts, compared }: Pick<SeedResult, 'counts' | 'compared'>): string {
  const few = Object.entries(REQUIRED_COUNTS)
    .filter(([name, required]) => counts[name as keyof Counts] < required)
    .map(([name, required]) => `${name} ${counts[name as keyof Counts]} of ${required}`);
  const idle = Object.entries(compared)
    .filter(([, times]) => times === 0)
    .map(([name]) => `'${name}' compared nothing`);
  return [...few, ...idle].join(', ');
}
