import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { spread } from '../../kit/statistics.ts';
import type { Calibration } from '../calibration.ts';
import { againstBaseline } from './baseline.ts';
import { FLUSHING_KAFKA } from './cluster-pool.ts';
import { writePage } from './page.ts';
import { PUBLISHED } from './published.ts';
import { writeReadme } from './readme.ts';
import { addResults, readRows } from './results.ts';
import { boundStatus, type Row } from './row.ts';
import { againstFlushingKafka, terminalReport } from './tables.ts';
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

function withFlushes(measured: Row, theirs: readonly number[]): Row {
  return { ...measured, beside: { [FLUSHING_KAFKA]: spread(theirs) } };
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

test('each published metric belongs to its workload', () => {
  for (const [id, names] of Object.entries(PUBLISHED))
    expect(all.find((one) => one.id === id)!.metrics.map(({ metric }) => metric)).toEqual(
      expect.arrayContaining([...names]),
    );
});

test.each([
  ['CPU per record', 61, 'missed'],
  ['CPU per record', 30, 'aim met'],
  ['throughput', 199, 'missed'],
  ['throughput', 200, 'met'],
  ['peak memory', 500, undefined],
])('against the Kafka that flushes, %s of %d beside 100: %s', (metric, ours, status) => {
  const measured = withFlushes(row('services-three-consumers', metric, [ours], [1]), [100]);
  expect(boundStatus(againstFlushingKafka(measured)!)).toBe(status);
});

test('the README has six results, among them those in which Moldau is furthest behind', () => {
  const readme = join(directory, 'README.md');
  writeFileSync(readme, '<!-- bench:peers report: begin -->\n<!-- bench:peers report: end -->');
  writeReadme(readme, [
    withFlushes(row('services-three-consumers', 'throughput', [9, 11, 12], [8, 10, 11]), [2]),
    row('services-three-consumers', 'peak memory', [200], [1200]),
    row('services-groups', 'CPU per record', [1], [2]),
    row('services-short-lived', 'CPU per record', [11], [10]),
    row('catch-up', 'CPU per record', [4], [1]),
    row('catch-up', 'consume', [1], [3]),
    { ...row('compaction', 'duration', [2], [1]), notes: ['**Kafka was overloaded.** By far.'] },
    row('three-nodes', 'CPU per record', [1], [2]),
    row('failover-leader', 'longest gap', [1], [9]),
    row('startup', 'first acknowledgement', [1], [5]),
  ]);
  const lines = readFileSync(readme, 'utf8').replace(/ +/g, ' ').split('\n');
  expect(lines.filter((line) => line.startsWith('|')).slice(2)).toEqual([
    '| Full speed, three consumers | throughput | 11 records/s | 10 records/s | level | 2 records/s | 5.5× better |',
    '| 40 committing groups | CPU per record | 1 µs | 2 µs | 2.0× better | | |',
    '| Leader failover | longest gap | 1 ms | 9 ms | 9.0× better | | |',
    '| Startup of three empty nodes | first acknowledgement | 1 s | 5 s | 5.0× better | | |',
    '| Reading 2 GB from disk | CPU per record | 4 µs | 1 µs | 4.0× worse | | |',
    '| Compacting 4 million records (**Kafka was overloaded**) | duration | 2 s | 1 s | 2.0× worse | | |',
  ]);
  expect(lines.join()).toContain('in 4, level in 1 and behind in 4.');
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
    row('transactions', 'transactions', [100], [200]),
    withFlushes(row('services-groups', 'CPU per record', [100], [200]), [400]),
    row('catch-up', 'consume', [1300, 1100, 1200], [900, 1000, 1100]),
  ];

  test('gets each published result with its spread, notes and machine but no bounds, and keeps its other text', () => {
    copyFileSync(join(root, 'docs/reference/benchmarks.md'), page);
    const outside = (text: string) => text.replace(/report: begin.*report: end/s, '');
    const before = readFileSync(page, 'utf8');
    writePage(page, rows);
    const after = readFileSync(page, 'utf8');
    expect(outside(after)).toBe(outside(before));
    const text = after.replace(/ +/g, ' ');
    expect(text).toContain(
      [
        '| 40 committing groups | | CPU per record, µs | 100 (1 run) | 200 (1 run) | 0.5 | 400 (1 run) | 0.25 |',
        '| Reading 2 GB from disk | 1 | consume, MB/s | 1,200 (1,100-1,300) | 1,000 (900-1,100) | level | | |\n\n',
      ].join('\n'),
    );
    expect(text).toContain('| Moldau | 201 (1 run) | 300 (1 run) | 200 | 100 |');
    expect(text).toContain('| Kafka | 1,020 (1 run) | 3,000 (1 run) | 1,000 | 2,000 |');
    expect(text).toContain('1. Moldau verifies');
    expect(text).toContain('with `--runs` 1-3, `--seconds` 3 and `--warm` 20: an abacus.');
    const picture = readFileSync(join(directory, 'benchmarks.svg'), 'utf8');
    expect(picture.match(/<rect class="(?:better|worse)"/g)).toHaveLength(2);
    expect(picture.match(/(?<=>)(?:\d\.\d\d×|level)(?=<)/g)).toEqual(['2.00×', '4.00×', 'level']);
  });

  test('marks rows that have a warning or lost CPU time, and gives varying conditions as ranges', () => {
    copyFileSync(join(root, 'docs/reference/benchmarks.md'), page);
    const [calm, busy] = [row('catch-up', 'consume', [1], [1]), row('failover-leader', 'longest gap', [1], [1])];
    writePage(page, [
      { ...calm, notes: ['**Unfair.** Why.'], conditions: { ...calm.conditions, calibration: 'p50 1, load 9.5' } },
      { ...busy, notes: [], conditions: { ...busy.conditions, calibration: 'p50 1, load 10.0', stealPercent: 4 } },
    ]);
    const text = readFileSync(page, 'utf8').replace(/ +/g, ' ');
    expect(text).toContain('| Reading 2 GB from disk | (**unfair**) |');
    expect(text).toContain('| Leader failover | 1 |');
    expect(text).toContain('\n\n1. Steal time was above 3 %');
    expect(text).toContain('p50 1, load 9.5-10.0.');
  });

  test('never shows a checkout that ran beside Kafka, but the terminal does', () => {
    copyFileSync(join(root, 'docs/reference/benchmarks.md'), page);
    const notes = ['**Moldau in old was overloaded.** By far.', 'Moldau in old failed: lost'];
    const measured = { ...row('catch-up', 'consume', [8], [4]), notes, beside: { 'Moldau in old': spread([2]) } };
    writePage(page, [measured]);
    expect(readFileSync(page, 'utf8')).not.toContain('Moldau in old');
    expect(terminalReport([measured]).replace(/ +/g, ' ')).toContain(
      '| Moldau in old | 2 (1 run) | 0.50 | 2.00 | 4.00 |',
    );
  });

  test('is not changed if it lacks the markers', () => {
    writeFileSync(page, '# Mine\n');
    expect(() => writePage(page, rows)).toThrow('between the lines');
    expect(readFileSync(page, 'utf8')).toBe('# Mine\n');
  });
});
