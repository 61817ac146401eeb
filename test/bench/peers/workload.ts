// The parts from which workloads are declared.
import type { Comparison } from './comparisons.ts';
import type { Metric } from './row.ts';

export interface PeerWorkload {
  readonly id: string;
  /** A short id, which `--only` and result files may use instead. */
  readonly alias?: string;
  readonly what: string;
  /** CPU time comes first, because on few cores it says more than throughput. */
  readonly metrics: readonly Metric[];
  /** Differences between the two systems. */
  readonly notes: readonly string[];
  readonly compare: Comparison;
  /** The workload is so slow that it runs only when `--only` names it. */
  readonly onRequest?: true;
}

/** The required and the desired ratio of Moldau's result to the rival's. */
export type Ratios = readonly [least?: number, aim?: number];

/** The metric has no bound against Kafka, but must not get worse than in another version. */
export const UNBOUNDED: Ratios = [];

export const SAME_CHECKS =
  'Both systems validate the checksum and the records of each produced batch. Kafka runs without logging, Moldau with it.';

export const FLUSHES =
  'Moldau flushes each record to disk before it acknowledges it. Kafka acknowledges from the page cache.';

export const WARM = {
  /** The first workload on its clusters. */
  first: { own: 1, total: 1 },
  /** Runs mostly the same code as the previous workload. */
  alike: { own: 0.1, total: 1 },
  different: { own: 0.5, total: 1 },
  /** Three JVMs compile the same code on the same cores. */
  replicated: { own: 2, total: 2 },
  /** Tail latency is dominated by code that is not yet compiled. */
  latency: { own: 1, total: 3 },
  latencyAgain: { own: 0.1, total: 3 },
  /** Timeouts determine the result, so no warm-up is needed. */
  no: { own: 0, total: 0 },
} as const;

export function less(metric: string, unit: string, ratios?: Ratios): Metric {
  return { metric, unit, better: 'less', ...(ratios && boundsOf(ratios)) };
}

export function more(metric: string, unit: string, ratios?: Ratios): Metric {
  return { ...less(metric, unit, ratios), better: 'more' };
}

/** Adds the bounds against the Kafka that flushes. */
export function againstFlushes(of: Metric, ratios: Ratios): Metric {
  return { ...of, againstFlushes: boundsOf(ratios) };
}

function boundsOf([least, aim]: Ratios): Pick<Metric, 'least' | 'aim'> {
  return { least: least === undefined ? {} : { ratio: least }, ...(aim !== undefined && { aim: { ratio: aim } }) };
}
