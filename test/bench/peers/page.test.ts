import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { spread } from '../../kit/statistics.ts';
import type { Calibration } from '../calibration.ts';
import { againstBaseline } from './baseline.ts';
import { writePage } from './page.ts';
import { writeReadme } from './readme.ts';
import { addResults, readRows } from './results.ts';
import { boundStatus, type Row } from './row.ts';
import { isNamed, workloads } from './workloads.ts';

const root = join(import.meta.dirname, '../../..');
const all = workloads({ partitions: 10_000, minutes: 20 });
const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** A row of a real workload with invented values. */
function row(id: string, metric: string, ours: readonly number[], theirs: readonly number[]): Row {
  const { what, metrics, notes } = all.find((one) => one.id === id)!;
  const [moldau, kafka] = [spread(ours), spread(theirs)];
  return {
    ...metrics.find((one) => one.metric === metric)!,
    id,
    what,
    notes,
    moldau,
    kafka,
    ratio: moldau.median / kafka.median,
    rival: 'Kafka',
    rivals: {},
    conditions: { machine: 'an abacus', calibration: 'slow', seconds: 3, warmSeconds: 20, stealPercent: 0 },
  };
}

test.each([
  ['large-batches-1kib', 'produce', 104, 100, 'missed'],
  ['large-batches-1kib', 'produce', 105, 100, 'met'],
  ['large-batches-1kib', 'produce', 120, 100, 'aim met'],
  ['large-batches-1kib', 'produce CPU per node', 81, 100, 'missed'],
  ['large-batches-1kib', 'produce CPU per node', 60, 100, 'aim met'],
  ['large-batches-1kib', 'produce', Number.NaN, 100, 'missed'],
  ['failover-leader', 'longest gap', 1000, 9000, 'missed'],
  ['failover-leader', 'longest gap', 400, 1000, 'missed'],
  ['failover-leader', 'longest gap', 900, 9000, 'met'],
  ['failover-leader', 'longest gap', 400, 9000, 'aim met'],
  ['failover-controller', 'next topic accepted', 400, 9000, undefined],
  ['everyday-partitions', 'throughput', 19_900, 19_950, 'met'],
  ['everyday-partitions', 'throughput', 15_600, 10_000, 'missed'],
  ['defaults-partitions', 'end-to-end p50', 26, 100, 'missed'],
  ['services-tls', 'end-to-end p99 at 70 %', 121, 100, 'missed'],
  ['durable-flushes', 'device flushes', 201, 100, 'missed'],
  ['durable-slow-disk', 'end-to-end p50', 39, 10, 'met'],
])('%s %s of %d beside %d: %s', (id, metric, ours, theirs, status) => {
  expect(boundStatus(row(id, metric, [ours], [theirs]))).toBe(status);
});

test('one run above the limit of memory misses it, whatever the median is', () => {
  expect(boundStatus(row('services-tls', 'peak memory', [200, 200, 449], [1200]))).toBe('met');
  expect(boundStatus(row('services-tls', 'peak memory', [200, 200, 451], [1200]))).toBe('missed');
});

test.each([
  ['produce', [90, 91, 92], [95, 100, 105], 'met'],
  ['produce', [88, 89, 90], [95, 100, 105], 'missed'],
  ['consume CPU per node', [1.2, 1.3, 1.4], [0.9, 1, 1.1], 'missed'],
  ['consume CPU per node', [0.1, 0.1, 0.1], [1, 1, 1], 'met'],
])('against another checkout, %s of %j beside %j: %s', (metric, ours, theirs, status) => {
  const { aim: _, ...measured } = row('large-batches-1kib', metric, ours, theirs);
  const { metrics } = againstBaseline(all.find(({ id }) => id === measured.id)!);
  expect(boundStatus({ ...measured, ...metrics.find((one) => one.metric === metric) })).toBe(status);
});

test.each([
  ['W1', ['large-batches-1kib']],
  ['w4', ['flushed', 'flushed-slow-disk']],
  ['W5-5000', ['latency-5000']],
  ['failover', ['failover-leader', 'failover-controller']],
  ['fail', []],
])('--only %s selects %j', (name, ids) => {
  expect(all.filter((workload) => isNamed(workload, name)).map(({ id }) => id)).toEqual(ids);
});

test('a result that is stored under an alias is replaced by a new one', () => {
  const file = join(directory, 'aliases.json');
  const measured = row('large-batches-1kib', 'produce', [3], [1]);
  writeFileSync(file, JSON.stringify({ rows: [{ ...measured, id: 'W1', ratio: 1 }] }));
  addResults(file, { machine: '', calibration: {} as Calibration, rows: [measured] });
  expect(readRows(file)).toEqual([measured]);
});

test('the method names every workload', () => {
  const page = readFileSync(join(root, 'docs/reference/benchmark-method.md'), 'utf8');
  for (const { id } of all) expect(page).toContain(`\`${id.replace(/^growth-.*/, 'growth')}\``);
});

test.each([
  ['docs/reference/benchmarks.md', writePage],
  ['README.md', writeReadme],
])('%s shows the results in figures.json; `npm run bench:peers -- report` updates it', (file, write) => {
  const copy = join(directory, basename(file));
  copyFileSync(join(root, file), copy);
  write(copy, readRows(join(import.meta.dirname, 'figures.json')));
  expect(readFileSync(copy, 'utf8')).toBe(readFileSync(join(root, file), 'utf8'));
});

test('the results page has at most 1,500 words besides its tables', () => {
  const prose = readFileSync(join(root, 'docs/reference/benchmarks.md'), 'utf8').replace(/^\|.*$/gm, '');
  expect(prose.match(/\S+/g)!.length).toBeLessThanOrEqual(1500);
});

test('the README shows both comparisons, with the warnings of their rows', () => {
  const readme = join(directory, 'README.md');
  copyFileSync(join(root, 'README.md'), readme);
  writeReadme(readme, [
    row('defaults-lz4', 'CPU per record', [2], [1]),
    row('defaults-lz4', 'throughput', [250_000], [500_000]),
    { ...row('everyday-partitions', 'end-to-end p99', [20], [900]), notes: ['**Kafka was overloaded.** By far.'] },
  ]);
  const [pageCache, defaults] = readFileSync(readme, 'utf8').replace(/ +/g, ' ').split("**With Moldau's defaults.**");
  expect(pageCache).toContain('records/s (**Kafka was overloaded**) | end-to-end p99 | 20 ms | 900 ms |');
  expect(defaults).toContain('| throughput · CPU per record | 250,000 records/s · 2 µs | 500,000 records/s · 1 µs |');
  expect(defaults).toContain('In 2 of their 3 comparisons');
});

test('a workload that is measured again replaces its own rows in the file and no others', () => {
  const file = join(directory, 'results.json');
  const add = (...rows: Row[]) => addResults(file, { machine: '', calibration: {} as Calibration, rows });
  add(row('large-batches-1kib', 'produce', [1], [1]), row('large-batches-1kib', 'consume', [1], [1]));
  add(row('large-batches-replicated', 'produce', [2], [1]));
  add(row('large-batches-1kib', 'produce', [3], [1]));
  expect(readRows(file).map(({ id, ratio }) => `${id} ${ratio}`)).toEqual([
    'large-batches-replicated 2',
    'large-batches-1kib 3',
  ]);
});

describe('the page', () => {
  const page = join(directory, 'benchmarks.md');
  const rows = [
    row('growth-1000', 'memory, shared pages once', [300], [3000]),
    row('growth-10', 'memory, shared pages once', [201], [1020]),
    row('transactions', 'transactions', [100], [100]),
    row('catch-up', 'consume', [1300, 1100, 1200], [900, 1000, 1100]),
  ];

  test('gets each result with its spread, notes and machine but no bounds, and keeps its other text', () => {
    copyFileSync(join(root, 'docs/reference/benchmarks.md'), page);
    const outside = (text: string) => text.replace(/report: begin.*report: end/s, '');
    const before = readFileSync(page, 'utf8');
    writePage(page, rows);
    const after = readFileSync(page, 'utf8');
    expect(outside(after)).toBe(outside(before));
    const text = after.replace(/ +/g, ' ');
    expect(text).toContain(
      '| Reading 2 GB from disk | 1 | consume, MB/s | Kafka | 3 | 1,200 (1,100-1,300) | 1,000 (900-1,100) | ~1.2 |\n| Transactions | 2 |',
    );
    expect(text).toContain('| Moldau | 201 (1 run) | 300 (1 run) | 200 | 100 |');
    expect(text).toContain('| Kafka | 1,020 (1 run) | 3,000 (1 run) | 1,000 | 2,000 |');
    expect(text).toContain('1. Moldau verifies');
    expect(text).toContain('with `--seconds` 3 and `--warm` 20: an abacus.');
    expect(
      readFileSync(join(directory, 'benchmarks.svg'), 'utf8').match(/<rect class="(?:better|worse)"/g),
    ).toHaveLength(2);
  });

  test('marks rows that have a warning or lost CPU time, and gives varying conditions as ranges', () => {
    copyFileSync(join(root, 'docs/reference/benchmarks.md'), page);
    const [calm, busy] = [
      row('large-batches-1kib', 'produce', [1], [1]),
      row('large-batches-replicated', 'produce', [1], [1]),
    ];
    writePage(page, [
      { ...calm, notes: ['**Unfair.** Why.'], conditions: { ...calm.conditions, calibration: 'p50 1, load 9.5' } },
      { ...busy, notes: [], conditions: { ...busy.conditions, calibration: 'p50 1, load 10.0', stealPercent: 4 } },
    ]);
    const text = readFileSync(page, 'utf8').replace(/ +/g, ' ');
    expect(text).toContain('| 1 MB batches, 1 KiB records | (**unfair**) |');
    expect(text).toContain('| Three nodes, 1 MB batches | 1 |');
    expect(text).toContain('\n\n1. Steal time was above 3 %');
    expect(text).toContain('p50 1, load 9.5-10.0.');
  });

  test('lists where Kafka is ahead and where the ranges overlap, but no limit and no fixed rate that was kept', () => {
    copyFileSync(join(root, 'docs/reference/benchmarks.md'), page);
    writePage(page, [
      row('everyday-lz4', 'CPU per record', [2, 2.1, 2.2], [1, 1.1, 1.2]),
      row('everyday-lz4', 'throughput', [9, 11, 12], [8, 10, 11]),
      row('everyday-lz4', 'end-to-end p99', [1], [2]),
      row('everyday-lz4', 'peak memory', [200], [1200]),
      row('everyday-partitions', 'throughput', [19_900], [19_950]),
      { ...row('durable-flushes', 'device writes', [3], [2]), rival: 'Moldau with 12 partitions' },
    ]);
    const section = /as fast or faster\n\n(.*?)\n<!--/s.exec(readFileSync(page, 'utf8'))![1]!;
    expect(section.replace(/([ -])\1+/g, '$1').split(/\n+/)).toEqual([
      "Kafka's median is as good as Moldau's or better in 1 of 3 results. In 1 more, the ranges of the runs overlap.",
      '| Workload | Metric | Moldau | Apache Kafka |',
      '| - | - | -: | -: |',
      '| 16 KiB batches, lz4 | CPU per record, µs | 2.1 (2-2.2) | 1.1 (1-1.2) |',
      '',
    ]);
  });

  test('is not changed if it lacks the markers', () => {
    writeFileSync(page, '# Mine\n');
    expect(() => writePage(page, rows)).toThrow('between the lines');
    expect(readFileSync(page, 'utf8')).toBe('# Mine\n');
  });
});
