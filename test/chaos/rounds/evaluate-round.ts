import type { HistoryCheck } from '@moldau/simulator';

/** A round that expects `loss` is a negative control: it shows that the checks detect lost records. */
export type Expectation = 'no-loss' | 'loss';

export interface Evidence {
  readonly expected: Expectation;
  readonly acknowledged: number;
  /** Faults that took effect, of all kinds. */
  readonly effects: number;
  readonly checks: readonly Pick<HistoryCheck, 'name' | 'compared'>[];
  /** Each is `check: description`. Data loss starts with `P1`. `L1` is a liveness failure, which is never expected. */
  readonly violations: readonly string[];
}

export interface Evaluation {
  readonly outcome: 'passed' | 'failed' | 'unknown';
  /** Empty when there is nothing to add. */
  readonly why: string;
}

const ACKNOWLEDGED_MIN = 1000;

/** A round without violations is `unknown` if it could not have detected any. */
export function evaluateRound({ expected, acknowledged, effects, checks, violations }: Evidence): Evaluation {
  const lost = violations.find((violation) => violation.startsWith('P1 '));
  const worst = expected === 'no-loss' ? (lost ?? violations[0]) : violations.find((what) => what.startsWith('L1 '));
  if (worst !== undefined) {
    const more = violations.length > 1 ? ` and ${violations.length - 1} more` : '';
    return { outcome: 'failed', why: `${worst}${more}` };
  }
  if (acknowledged < ACKNOWLEDGED_MIN) return { outcome: 'unknown', why: 'too few records were acknowledged' };
  if (effects === 0) return { outcome: 'unknown', why: 'no fault took effect' };
  if (expected === 'loss') {
    if (lost !== undefined) return { outcome: 'passed', why: `as expected: ${lost}` };
    return { outcome: 'failed', why: 'no record was lost, so the round does not show that the checks detect loss' };
  }
  const idle = checks.find(({ compared }) => compared === 0);
  return idle === undefined
    ? { outcome: 'passed', why: '' }
    : { outcome: 'unknown', why: `'${idle.name}' compared nothing` };
}
