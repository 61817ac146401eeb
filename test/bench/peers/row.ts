import type { Spread } from '../statistics.ts';

/** What Moldau must reach. All that is given must hold. */
export interface Bound {
  /** Its median as a part of the rival's: at least this where more is better, else at most. */
  readonly ratio?: number;
  /** Its median itself, in the unit of the metric. */
  readonly below?: number;
}

export interface Metric {
  readonly metric: string;
  readonly unit: string;
  readonly better: 'more' | 'less';
  /** A metric with a bound stands in the manual; an empty bound puts it there without a verdict. */
  readonly least?: Bound;
  readonly aim?: Bound;
}

/** Under which a row was measured. */
export interface Conditions {
  readonly machine: string;
  /** What the machine could do by itself when the command began. */
  readonly calibration: string;
  readonly seconds: number;
  readonly warmSeconds: number;
  /** While the row was measured. */
  readonly stealPercent: number;
}

/** One figure of Moldau beside that of a rival. It says all that a report needs. */
export interface Row extends Metric {
  /** Of its workload. */
  readonly id: string;
  readonly what: string;
  /** Whose figure `kafka` is: of several rivals the one that did best. */
  readonly rival: string;
  readonly kafka: Spread;
  readonly moldau: Spread;
  /** Moldau's median as a part of the rival's. */
  readonly ratio: number;
  /** Every run of every rival. */
  readonly rivals: Readonly<Record<string, readonly number[]>>;
  /** What one system does and the other does not, and what went otherwise than planned. */
  readonly notes: readonly string[];
  readonly conditions: Conditions;
}

export type Verdict = 'aim met' | 'met' | 'missed';

/** Undefined where nothing is demanded. */
export function verdictOf({ least, aim, better, ratio, moldau }: Row): Verdict | undefined {
  if (least === undefined || (least.ratio ?? least.below) === undefined) return undefined;
  const holds = (bound: Bound) =>
    (bound.ratio === undefined || (better === 'more' ? ratio >= bound.ratio : ratio <= bound.ratio)) &&
    (bound.below === undefined || moldau.median < bound.below);
  if (!holds(least)) return 'missed';
  return aim !== undefined && holds(aim) ? 'aim met' : 'met';
}

/** How many times better than the other a figure is; below 1 it is worse. */
export function advantage({ better }: Metric, figure: number, other: number): number {
  return better === 'more' ? figure / other : other / figure;
}
