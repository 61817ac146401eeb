import { expect, test } from 'vitest';
import { type Coverage, measureCoverage } from './coverage.ts';
import { evaluateHistory, type HistoryEvidence } from './evaluate-history.ts';
import { IndexedHistory } from './indexed-history.ts';

const nothing = measureCoverage(new IndexedHistory([]), 'sdk-', new Set());
const plenty = Object.fromEntries(Object.keys(nothing).map((activity) => [activity, 1000])) as Coverage;
const clean: HistoryEvidence = { anomalies: [], problems: [], coverage: new Map([['sdk', plenty]]), effects: 3 };

test('a busy round without anomalies passes', () => {
  expect(evaluateHistory(clean)).toEqual({ outcome: 'passed', why: '' });
});

test('an anomaly or a cluster that does not recover fails the round, however little happened', () => {
  const idle = { ...clean, coverage: new Map([['sdk', nothing]]) };
  expect(evaluateHistory({ ...idle, anomalies: [['duplicate', 'a']] })).toEqual({
    outcome: 'failed',
    why: 'duplicate 1',
  });
  expect(evaluateHistory({ ...idle, problems: ['node 2 exited'] })).toEqual({
    outcome: 'failed',
    why: 'node 2 exited',
  });
});

test.each(Object.keys(nothing))('a round is unknown when one kind of client has no %s', (activity) => {
  const coverage = new Map([...clean.coverage, ['java', { ...plenty, [activity]: 0 }]]);
  const why = expect.stringContaining(`java: 0 ${activity}`);
  expect(evaluateHistory({ ...clean, coverage })).toEqual({ outcome: 'unknown', why });
});

test('a round is unknown when no fault took effect', () => {
  expect(evaluateHistory({ ...clean, effects: 0 })).toEqual({ outcome: 'unknown', why: 'no fault took effect' });
});

test('coverage counts only the chosen clients, and only transactions that reached the log', () => {
  const history = new IndexedHistory([
    { type: 'send', client: 'java-1', partition: 'new-0', value: 'a', transaction: 'x' },
    { type: 'end', transaction: 'x', outcome: 'committed' },
    { type: 'send', client: 'java-1', partition: 'new-0', value: 'b', transaction: 'y' },
    { type: 'end', transaction: 'y', outcome: 'aborted' },
  ]);
  const added = new Set(['new-0', 'new-1']);
  expect(measureCoverage(history, 'sdk-', added)).toEqual(nothing);
  const expected = { ...nothing, 'committed transactions': 1, 'new partitions written': 1 };
  expect(measureCoverage(history, 'java-', added)).toEqual(expected);
});
