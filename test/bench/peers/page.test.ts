import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Calibration } from '../calibration.ts';
import { spread } from '../statistics.ts';
import { writePage } from './page.ts';
import { addResults, readRows } from './results.ts';
import { type Row, verdictOf } from './row.ts';
import { workloads } from './workloads.ts';

const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** A row of the real table with figures that are made up. */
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
])('%s %s of %d beside %d: %s', (id, metric, ours, theirs, verdict) => {
  expect(verdictOf(row(id, metric, [ours], [theirs]))).toBe(verdict);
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

  test('gets each figure with spread, verdict, notes and machine, and keeps the rest of the manual', () => {
    copyFileSync(join(import.meta.dirname, '../../../docs/reference/benchmarks.md'), page);
    const outside = (text: string) => text.replace(/report: begin.*report: end/s, '');
    const before = readFileSync(page, 'utf8');
    writePage(page, rows);
    const after = readFileSync(page, 'utf8');
    expect(outside(after)).toBe(outside(before));
    const text = after.replace(/ +/g, ' ');
    expect(text).toMatch(/W8.*\| 1,200 \(1,100-1,300\) \| 1,000 \(900-1,100\) .* aim met \|\n\| W10.* missed \|/);
    expect(text).toContain('| Moldau | 201 (1 run) | 300 (1 run) | 200 | 100 |');
    expect(text).toContain('| Kafka | 1,020 (1 run) | 3,000 (1 run) | 1,000 | 2,000 |');
    expect(text).toContain('- W8: Moldau checks');
    expect(text).toContain('on an abacus');
    expect(readFileSync(join(directory, 'benchmarks.svg'), 'utf8').match(/<rect class="(?:met|missed)"/g)).toHaveLength(
      2,
    );
  });

  test('is left alone where it has no place for figures', () => {
    writeFileSync(page, '# Mine\n');
    expect(() => writePage(page, rows)).toThrow('between the lines');
    expect(readFileSync(page, 'utf8')).toBe('# Mine\n');
  });
});
