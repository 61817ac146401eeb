import { expect, test } from 'vitest';
import { type Evidence, evaluateRound } from './evaluate-round.ts';

const proof: Evidence = {
  expected: 'no-loss',
  acknowledged: 50_000,
  effects: 5,
  checks: [{ name: 'P1 nothing acknowledged is lost', compared: 50_000 }],
  violations: [],
};
const lost = 'P1 nothing acknowledged is lost: partition 1 lacks 3 records';

test('a round passes without violations, and a failure names data loss first', () => {
  expect(evaluateRound(proof)).toEqual({ outcome: 'passed', why: '' });
  expect(evaluateRound({ ...proof, violations: ['P18 one value', lost] })).toEqual({
    outcome: 'failed',
    why: `${lost} and 1 more`,
  });
});

test('a round that proves nothing is unknown', () => {
  const outcome = (evidence: Partial<Evidence>) => evaluateRound({ ...proof, ...evidence }).outcome;
  expect(outcome({ acknowledged: 10 })).toBe('unknown');
  expect(outcome({ effects: 0 })).toBe('unknown');
  expect(outcome({ checks: [...proof.checks, { name: 'P18', compared: 0 }] })).toBe('unknown');
  expect(outcome({ effects: 0, violations: [lost] })).toBe('failed');
});

test('a round that expects data loss passes only if records are lost', () => {
  const outcome = (...violations: string[]) => evaluateRound({ ...proof, expected: 'loss', violations }).outcome;
  expect(outcome(lost)).toBe('passed');
  expect(outcome(lost, 'L1 the cluster recovers: it is not')).toBe('failed');
  expect(outcome('P18 one value per offset')).toBe('failed');
  expect(outcome()).toBe('failed');
});
