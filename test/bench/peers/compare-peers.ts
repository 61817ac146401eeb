import { spread } from '../statistics.ts';
import { advantage, type Metric, type Row } from './row.ts';

/** Of one run, by metric. */
export type Figures = Readonly<Record<string, number>>;

export interface Outcome {
  readonly moldau: readonly Figures[];
  readonly rivals: ReadonlyMap<string, readonly Figures[]>;
  readonly notes: readonly string[];
}

export interface Rounds {
  /** These come first and do not count. */
  readonly warmUps: number;
  readonly runs: number;
}

export const MOLDAU = 'Moldau';
/** A rival that another beats by this factor in all that the manual shows will not be the better one. */
const HOPELESS = 1.5;

/**
 * Runs Moldau and its rivals in turn, and in the other order each time, so that what changes on the machine meanwhile meets
 * all. A rival that fails is left out, and the notes say so. Rejects when Moldau fails, or the last rival.
 */
export async function comparePeers(
  rivals: readonly string[],
  metrics: readonly Metric[],
  { warmUps, runs }: Rounds,
  run: (name: string, warmsUp: boolean) => Promise<Figures>,
): Promise<Outcome> {
  const results = new Map([MOLDAU, ...rivals].map((name): [string, Figures[]] => [name, []]));
  const notes: string[] = [];
  const rivalsLeft = () => new Map([...results].filter(([name]) => name !== MOLDAU));
  for (let round = 0; round < warmUps + runs; round++) {
    for (const name of round % 2 === 0 ? [...results.keys()] : [...results.keys()].reverse()) {
      try {
        const figures = await run(name, round < warmUps);
        if (round >= warmUps) results.get(name)!.push(figures);
      } catch (error) {
        const failure = `${name} failed: ${(error as Error).message.replace(/\s+/g, ' ')}`;
        if (name === MOLDAU || rivalsLeft().size === 1) throw new Error(failure, { cause: error });
        results.delete(name);
        notes.push(failure);
      }
    }
    if (round !== warmUps) continue;
    const firsts = [...rivalsLeft()].map(([name, [first]]) => ({ name, first: first! }));
    for (const { name, first } of firsts)
      if (firsts.some((other) => beatsByFar(other.first, first, metrics))) results.delete(name);
  }
  return { moldau: results.get(MOLDAU)!, rivals: rivalsLeft(), notes };
}

function beatsByFar(one: Figures, other: Figures, metrics: readonly Metric[]): boolean {
  const shown = metrics.filter(({ least }) => least !== undefined);
  return shown.length > 0 && shown.every((of) => advantage(of, one[of.metric]!, other[of.metric]!) >= HOPELESS);
}

/** Moldau beside the rival whose median is best in this metric. */
export function besideBest(of: Metric, outcome: Outcome): Pick<Row, 'rival' | 'kafka' | 'moldau' | 'ratio' | 'rivals'> {
  const values = (runs: readonly Figures[]) => runs.map((figures) => figures[of.metric]!);
  const rivals = [...outcome.rivals].map(([name, runs]) => ({ name, ...spread(values(runs)) }));
  const { name, ...kafka } = rivals.reduce((best, next) => (advantage(of, next.median, best.median) > 1 ? next : best));
  const moldau = spread(values(outcome.moldau));
  const all = Object.fromEntries(rivals.map((rival) => [rival.name, rival.runs]));
  return { rival: name, kafka, moldau, ratio: moldau.median / kafka.median, rivals: all };
}
