import { spread } from '../../kit/statistics.ts';
import { advantage, type Conditions, type Metric, type Row } from './row.ts';

/** The values of one run, by metric. */
export type Measurements = Readonly<Record<string, number>>;

export interface Outcome extends Pick<Conditions, 'warmedSeconds'> {
  readonly moldau: readonly Measurements[];
  readonly rivals: ReadonlyMap<string, readonly Measurements[]>;
  /** The systems that took part without being a rival: the Kafka that flushes, and another checkout. */
  readonly beside?: ReadonlyMap<string, readonly Measurements[]>;
  readonly notes: readonly string[];
}

export interface Rounds {
  /** Runs that come first and are discarded. */
  readonly warmUps: number;
  readonly runs: number;
  /** Further systems that run in each round. They never replace a rival. */
  readonly beside?: readonly string[];
}

export const MOLDAU = 'Moldau';
/** At a fixed rate, each run reports under this name what percentage of the offered rate it achieved. */
const RATE_KEPT = 'rate kept';
/** Below this percentage a system is overloaded. The rest allows for the latency of the last records. */
export const RATE_KEPT_MIN = 97;
/** A rival is dropped when another beats it by this factor in every metric that has a bound. */
const DROP_FACTOR = 1.5;

/**
 * Runs Moldau and its rivals alternately. The order is reversed in each round, so that drift of the machine affects all
 * alike. Another system that fails is dropped with a note. Rejects when Moldau or the last rival fails.
 */
export async function comparePeers(
  rivals: readonly string[],
  metrics: readonly Metric[],
  { warmUps, runs, beside = [] }: Rounds,
  run: (name: string, warmsUp: boolean) => Promise<Measurements>,
): Promise<Outcome> {
  const results = new Map([MOLDAU, ...rivals, ...beside].map((name): [string, Measurements[]] => [name, []]));
  const notes: string[] = [];
  const left = (names: readonly string[]) => new Map([...results].filter(([name]) => names.includes(name)));
  for (let round = 0; round < warmUps + runs; round++) {
    for (const name of round % 2 === 0 ? [...results.keys()] : [...results.keys()].reverse()) {
      try {
        const measured = await run(name, round < warmUps);
        if (round >= warmUps) results.get(name)!.push(measured);
      } catch (error) {
        const failure = `${name} failed: ${(error as Error).message.replace(/\s+/g, ' ')}`;
        if (name === MOLDAU || (rivals.includes(name) && left(rivals).size === 1))
          throw new Error(failure, { cause: error });
        results.delete(name);
        notes.push(failure);
      }
    }
    if (round !== warmUps) continue;
    const firsts = [...left(rivals)].map(([name, [first]]) => ({ name, first: first! }));
    for (const { name, first } of firsts)
      if (firsts.some((other) => beatsByFar(other.first, first, metrics))) results.delete(name);
  }
  return { moldau: results.get(MOLDAU)!, rivals: left(rivals), beside: left(beside), notes };
}

function beatsByFar(one: Measurements, other: Measurements, metrics: readonly Metric[]): boolean {
  const shown = metrics.filter(({ least }) => least !== undefined);
  return shown.length > 0 && shown.every((of) => advantage(of, one[of.metric]!, other[of.metric]!) >= DROP_FACTOR);
}

/** The measurement by which `overloadNotes` detects that a system fell behind a fixed rate. */
export function rateKept(run: { readonly records: number; readonly seconds: number }, rate: number): Measurements {
  return { [RATE_KEPT]: (100 * run.records) / run.seconds / rate };
}

/** Returns a warning for each of Moldau, `rival` and the systems beside them that did not keep the offered rate in its median run. */
export function overloadNotes({ moldau, rivals, beside = new Map() }: Outcome, rival: string): string[] {
  const systems = new Map<string, readonly Measurements[]>([[MOLDAU, moldau], [rival, rivals.get(rival)!], ...beside]);
  return [...systems].flatMap(([name, runs]) => {
    const kept = spread(runs.map((measured) => measured[RATE_KEPT] ?? 100)).median;
    if (kept >= RATE_KEPT_MIN) return [];
    const consequence = 'so its latency shows its queue';
    return `**${name.split(',')[0]} was overloaded.** It kept ${Math.floor(kept)} % of the offered rate, ${consequence}.`;
  });
}

/** Compares Moldau with the rival that has the best median in this metric. */
export function compareWithBest(
  of: Metric,
  outcome: Outcome,
): Pick<Row, 'rival' | 'kafka' | 'moldau' | 'ratio' | 'rivals' | 'beside'> {
  const values = (runs: readonly Measurements[]) => runs.map((measured) => measured[of.metric]!);
  const rivals = [...outcome.rivals].map(([name, runs]) => ({ name, ...spread(values(runs)) }));
  const { name, ...kafka } = rivals.reduce((best, next) => (advantage(of, next.median, best.median) > 1 ? next : best));
  const moldau = spread(values(outcome.moldau));
  const all = Object.fromEntries(rivals.map((rival) => [rival.name, rival.runs]));
  const beside = [...(outcome.beside ?? [])]
    .filter(([, runs]) => of.metric in runs[0]!)
    .map(([other, runs]) => [other, spread(values(runs))] as const);
  const ratio = moldau.median / kafka.median;
  return {
    rival: name,
    kafka,
    moldau,
    ratio,
    rivals: all,
    ...(beside.length > 0 && { beside: Object.fromEntries(beside) }),
  };
}
