import type { Evaluation } from '../rounds/evaluate-round.ts';
import type { Anomaly } from './anomaly.ts';
import { type Coverage, shortfalls } from './coverage.ts';

export interface HistoryEvidence {
  readonly anomalies: readonly Anomaly[];
  /** Nodes that exited by themselves, and whatever did not recover after the faults were repaired. */
  readonly problems: readonly string[];
  /** By kind of client. */
  readonly coverage: ReadonlyMap<string, Coverage>;
  /** Faults that took effect. */
  readonly effects: number;
}

/** A round without anomalies is `unknown` when too little happened in it. */
export function evaluateHistory({ anomalies, problems, coverage, effects }: HistoryEvidence): Evaluation {
  const counts = Array.from(
    Map.groupBy(anomalies, ([kind]) => kind),
    ([kind, { length }]) => `${kind} ${length}`,
  );
  if (counts.length + problems.length > 0) return { outcome: 'failed', why: [...counts, ...problems].join(', ') };
  const lacking = [...coverage].flatMap(([clients, counted]) =>
    shortfalls(counted).map((what) => `${clients}: ${what}`),
  );
  if (effects === 0) lacking.push('no fault took effect');
  return lacking.length > 0 ? { outcome: 'unknown', why: lacking.join(', ') } : { outcome: 'passed', why: '' };
}
