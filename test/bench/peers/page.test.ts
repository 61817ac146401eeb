import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Calibration } from '../calibration.ts';
import { spread } from '../statistics.ts';
import { writePage } from './page.ts';
import { addResults, readRows } from './results.ts';
import { boundStatus, type Row } from './row.ts';
import { workloads } from './workloads.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** A row of a real workload with invented values. */
function row(id: string, metric: string, ours: readonly number[], theirs: readonly number[]): Row {
  const { what, metrics, notes } = workloads({ partitions: 10_000, minutes: 20 }).find((one) => one.id === id)!;
  const [moldau, kafka] = [spread(ours), spread(theirs)];
  return {
    ...metrics.find((one) => one.metric === metric)!,
    ...{ id, what, notes, moldau, kafka, ratio: moldau.median / kafka.median, rival: 'Kafka', rivals: {} },
    conditions: { machine: 'an abacus', calibration: 'slow', seconds: 3, warmSeconds: 20, stealPercent: 0 },
  };
}

test.each([
  ['W1', 'produce', 104, 100, 'missed'],
  ['W1', 'produce', 105, 100, 'met'],
  ['W1', 'produce', 120, 100, 'aim met'],
  ['W1', 'produce CPU per node', 81, 100, 'missed'],
  ['W1', 'produce CPU per node', 60, 100, 'aim met'],
  ['W1', 'produce', Number.NaN, 100, 'missed'],
  ['C3', 'longest gap', 1000, 9000, 'missed'],
  ['C3', 'longest gap', 400, 1000, 'missed'],
  ['C3', 'longest gap', 900, 9000, 'met'],
  ['C3', 'longest gap', 400, 9000, 'aim met'],
  ['C4', 'next topic accepted', 400, 9000, undefined],
])('%s %s of %d beside %d: %s', (id, metric, ours, theirs, status) => {
  expect(boundStatus(row(id, metric, [ours], [theirs]))).toBe(status);
});

test('a workload that is measured again replaces its own rows in the file and no others', () => {
  const file = join(directory, 'results.json');
  const add = (...rows: Row[]) => addResults(file, { machine: '', calibration: {} as Calibration, rows });
  add(row('W1', 'produce', [1], [1]), row('W1', 'consume', [1], [1]));
  add(row('W3', 'produce', [2], [1]));
  add(row('W1', 'produce', [3], [1]));
  expect(readRows(file).map(({ id, ratio }) => `${id} ${ratio}`)).toEqual(['W3 2', 'W1 3']);
});

describe('the page', () => {
  const page = join(directory, 'benchmarks.md');
  const rows = [
    row('growth-1000', 'memory', [300], [3000]),
    row('growth-10', 'memory', [201], [1020]),
    row('W10', 'transactions', [100], [100]),
    row('W8', 'consume', [1300, 1100, 1200], [900, 1000, 1100]),
  ];

  test('gets each result with its spread, notes and machine but no bounds, and keeps its other text', () => {
    copyFileSync(join(import.meta.dirname, '../../../docs/reference/benchmarks.md'), page);
    const outside = (text: string) => text.replace(/report: begin.*report: end/s, '');
    const before = readFileSync(page, 'utf8');
    writePage(page, rows);
    const after = readFileSync(page, 'utf8');
    expect(outside(after)).toBe(outside(before));
    const text = after.replace(/ +/g, ' ');
    expect(text).toContain(
      '| Catch-up read from disk | 1 | consume, MB/s | Kafka | 1,200 (1,100-1,300) | 1,000 (900-1,100) | 1.2 |\n| Transactions | 2 |',
    );
    expect(text).toContain('| Moldau | 201 (1 run) | 300 (1 run) | 200 | 100 |');
    expect(text).toContain('| Kafka | 1,020 (1 run) | 3,000 (1 run) | 1,000 | 2,000 |');
    expect(text).toContain('1. Moldau verifies');
    expect(text).toContain('with `--seconds` 3 and `--warm` 20: an abacus.');
    expect(
      readFileSync(join(directory, 'benchmarks.svg'), 'utf8').match(/<rect class="(?:better|worse)"/g),
    ).toHaveLength(2);
  });

  test('marks rows that are not current or lost CPU time, and gives varying conditions as ranges', () => {
    copyFileSync(join(import.meta.dirname, '../../../docs/reference/benchmarks.md'), page);
    const [calm, busy] = [row('W1', 'produce', [1], [1]), row('W3', 'produce', [1], [1])];
    writePage(page, [
      { ...calm, notes: ['**Not current.** Old.'], conditions: { ...calm.conditions, calibration: 'p50 1, load 9.5' } },
      { ...busy, notes: [], conditions: { ...busy.conditions, calibration: 'p50 1, load 10.0', stealPercent: 4 } },
    ]);
    const text = readFileSync(page, 'utf8').replace(/ +/g, ' ');
    expect(text).toContain('| One node, 1 KiB records | 1 (**not current**) |');
    expect(text).toContain('| Three nodes, acks=all | 2 |');
    expect(text).toContain('1. **Not current.** Old.\n2. Steal time was above 3 %');
    expect(text).toContain('p50 1, load 9.5-10.0.');
  });

  test('is not changed if it lacks the markers', () => {
    writeFileSync(page, '# Mine\n');
    expect(() => writePage(page, rows)).toThrow('between the lines');
    expect(readFileSync(page, 'utf8')).toBe('# Mine\n');
  });
});
