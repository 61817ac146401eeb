import type { Spread } from '../../kit/statistics.ts';

/** A target for Moldau. Every given condition must be met. */
export interface Bound {
  /** Moldau's median divided by the rival's: a minimum if more is better, and otherwise a maximum. */
  readonly ratio?: number;
  /** An upper limit for Moldau's median, in the unit of the metric. */
  readonly below?: number;
  /** An upper limit for each of Moldau's runs. */
  readonly alwaysBelow?: number;
  /** A lower limit for Moldau's median, in the unit of the metric. */
  readonly above?: number;
  /** Moldau's median may be worse than the rival's by at most the wider of their two ranges. */
  readonly withinSpread?: true;
}

export interface Metric {
  readonly metric: string;
  readonly unit: string;
  readonly better: 'more' | 'less';
  /** The required bound. An empty one requires nothing of Moldau against Kafka, but does against another version. */
  readonly least?: Bound;
  readonly aim?: Bound;
  /** The bounds against the Kafka that flushes. */
  readonly againstFlushes?: Pick<Metric, 'least' | 'aim'>;
}

/** The conditions under which a row was measured. */
export interface Conditions {
  readonly machine: string;
  /** The raw speed of the machine when the command started. */
  readonly calibration: string;
  readonly seconds: number;
  readonly warmSeconds: number;
  /** The seconds of load with which each system was warmed for this workload. */
  readonly warmedSeconds?: Readonly<Record<string, number>>;
  /** Steal time while the row was measured. */
  readonly stealPercent: number;
}

/** One metric of Moldau and a rival, with everything that a report needs. */
export interface Row extends Metric {
  /** The id of the workload. */
  readonly id: string;
  readonly what: string;
  /** The rival with the best result. `kafka` is its result. */
  readonly rival: string;
  readonly kafka: Spread;
  readonly moldau: Spread;
  /** Moldau's median divided by the rival's. */
  readonly ratio: number;
  /** Every run of every rival. */
  readonly rivals: Readonly<Record<string, readonly number[]>>;
  /** The results of the systems that ran beside the rivals, by name. */
  readonly beside?: Readonly<Record<string, Spread>>;
  /** Differences between the systems, and anything that did not go as planned. */
  readonly notes: readonly string[];
  readonly conditions: Conditions;
}

export type BoundStatus = 'aim met' | 'met' | 'missed';

/** Returns undefined if the row has no bound. */
export function boundStatus({
  least,
  aim,
  better,
  ratio,
  moldau,
  kafka,
}: Pick<Row, 'least' | 'aim' | 'better' | 'ratio' | 'moldau' | 'kafka'>): BoundStatus | undefined {
  if (least === undefined || Object.keys(least).length === 0) return undefined;
  const loss = (better === 'more' ? -1 : 1) * (moldau.median - kafka.median);
  const meets = (bound: Bound) =>
    (bound.ratio === undefined || (better === 'more' ? ratio >= bound.ratio : ratio <= bound.ratio)) &&
    (bound.below === undefined || moldau.median < bound.below) &&
    (bound.alwaysBelow === undefined || moldau.max < bound.alwaysBelow) &&
    (bound.above === undefined || moldau.median > bound.above) &&
    (bound.withinSpread === undefined || loss <= Math.max(moldau.max - moldau.min, kafka.max - kafka.min));
  if (!meets(least)) return 'missed';
  return aim !== undefined && meets(aim) ? 'aim met' : 'met';
}

/** How many times better `value` is than `other`. Below 1 it is worse. */
export function advantage({ better }: Metric, value: number, other: number): number {
  return better === 'more' ? value / other : other / value;
}

/** How many times better Moldau's median is than the rival's. */
export function timesBetter(row: Row): number {
  return advantage(row, row.moldau.median, row.kafka.median);
}

/** Whether the row only shows that Moldau stays below a limit. The rival's result is then not a comparison. */
export function isLimit({ least }: Metric): boolean {
  return least?.alwaysBelow !== undefined;
}

export function rangesOverlap({ moldau, kafka }: Pick<Row, 'moldau' | 'kafka'>): boolean {
  return moldau.min <= kafka.max && kafka.min <= moldau.max;
}
