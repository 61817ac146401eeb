import { addPairs, GAP_SEEDS, type PairCounts, pairCounts, pairTable, unmetPairs } from './pair-table.ts';
import { type Counts, type Outcome, REQUIRED_COUNTS, type SeedResult } from './seed-result.ts';
import { largestShares, type TimeShares } from './time-shares.ts';

/** Ordered from worst to best. The exit code is that of the worst outcome. */
const exitCodes: Readonly<Record<Outcome, number>> = { broken: 1, stuck: 2, nondeterministic: 3, unknown: 4, clean: 0 };

interface Tally {
  readonly times: number;
  readonly seeds: number;
}

/** Aggregates the results of many seeds. */
export class Summary {
  readonly #counts: Counts[] = [];
  readonly #outcomes = new Set<Outcome>();
  /** For each fault, how often it took effect and in how many seeds. */
  readonly #faults = new Map<string, Tally>();
  readonly #effects = new Map<string, Tally>();
  readonly #bounds = new Map<string, Tally>();
  #clean = 0;
  #events = 0;
  readonly #needsAllPairs: boolean;
  /** It includes the seeds of earlier runs. */
  pairs: PairCounts;

  /** With `needsAllPairs`, a pair of features that has not met in enough seeds makes the result `unknown`. */
  constructor(needsAllPairs = false, earlierPairs = pairCounts('swarm')) {
    this.#needsAllPairs = needsAllPairs;
    this.pairs = earlierPairs;
  }

  add({ seed, outcome, counts, faults, effects, bounds, events, pairs }: SeedResult): void {
    this.#counts.push(counts);
    this.#outcomes.add(outcome);
    if (outcome === 'clean') this.#clean++;
    if (outcome === 'clean') this.pairs = addPairs(this.pairs, seed, pairs);
    this.#events += events;
    addSeed(this.#faults, faults);
    addSeed(this.#effects, effects);
    addSeed(this.#bounds, bounds);
  }

  get exitCode(): number {
    const worst = (Object.keys(exitCodes) as Outcome[]).find((outcome) => this.#outcomes.has(outcome));
    const hasGap = this.#needsAllPairs && this.pairs.seeds.length >= GAP_SEEDS && unmetPairs(this.pairs).length > 0;
    return worst === undefined || (worst === 'clean' && hasGap) ? exitCodes.unknown : exitCodes[worst];
  }

  /** Returns tables of the activity per seed, the faults, their effects, the bounds, the pairs and the CPU time per package. */
  tables(took: readonly TimeShares[], knownBounds: readonly string[] = []): string[] {
    const unreached = knownBounds.filter((bound) => !this.#bounds.has(bound));
    const counts = Object.keys(REQUIRED_COUNTS).map((name) => {
      const values = this.#counts.map((each) => each[name as keyof Counts]).sort((a, b) => a - b);
      const [minimum, median] = [values[0] ?? 0, values[values.length >> 1] ?? 0];
      return row(name, Math.floor(minimum), Math.floor(median));
    });
    const shares = largestShares(took).map(([name, share]) => row(name, `${Math.round(100 * share)} %`));
    return [
      row('each seed', 'minimum', 'median'),
      ...counts,
      row('fault', 'took effect', 'in seeds'),
      ...tallyRows(this.#faults),
      row('effect', 'observed', 'in seeds'),
      ...tallyRows(this.#effects),
      row('bound', 'reached', 'in seeds'),
      ...tallyRows(this.#bounds),
      `bounds that no seed has reached: ${unreached.join(', ') || 'none'}`,
      ...pairTable(this.pairs),
      ...(shares.length === 0 ? [] : [row('package', 'CPU time'), ...shares]),
    ];
  }

  /** Scripts parse this line, so its format is fixed. */
  lastLine(wallMs: number): string {
    const total = (name: keyof Counts) => this.#counts.reduce((sum, each) => sum + each[name], 0);
    const faults = [...this.#faults.values()].reduce((sum, { times }) => sum + times, 0);
    return [
      `seeds ${this.#counts.length}`,
      `clean ${this.#clean}`,
      `simulated ${(total('seconds') / 3600).toFixed(1)} h`,
      `faults ${faults}`,
      `acknowledged ${total('acknowledged')}`,
      `events ${this.#events}`,
      `wall ${Math.round(wallMs / 1000)} s`,
    ].join(', ');
  }
}

function addSeed(tallies: Map<string, Tally>, counts: Readonly<Record<string, number>>): void {
  for (const [name, times] of Object.entries(counts)) {
    const known = tallies.get(name) ?? { times: 0, seeds: 0 };
    tallies.set(name, { times: known.times + times, seeds: known.seeds + 1 });
  }
}

function tallyRows(tallies: ReadonlyMap<string, Tally>): string[] {
  return [...tallies].sort().map(([name, { times, seeds }]) => row(name, times, seeds));
}

function row(name: string, ...columns: (string | number)[]): string {
  return name.padEnd(20) + columns.map((column) => String(column).padStart(12)).join('');
}
