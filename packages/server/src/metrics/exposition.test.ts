import { expect, test } from 'vitest';
import { LABEL_LENGTH_MAX, labelValue, slicesOf } from './exposition.ts';
import { family, type Sample } from './family.ts';
import { LabelFilter } from './label-filter.ts';
import { MetricsRegistry, quantileOf } from './metrics-registry.ts';
import { RecentWindow } from './recent-window.ts';

const linesOf = (metrics: MetricsRegistry) => [...slicesOf(metrics.families())].join('').split('\n');

test('counters, gauges and durations are written as Prometheus reads them', () => {
  const metrics = new MetricsRegistry();
  metrics.count('requests', 1, { api: 'Fetch', version: 4 });
  metrics.count('requests', 2, { version: 4, api: 'Fetch' });
  metrics.gauge('gone', () => 1)();
  metrics.gauge('leaders', () => Number.POSITIVE_INFINITY);
  for (const ms of [0.25, 3, 99_999]) metrics.duration('gc_pause_ms', ms);
  const lines = linesOf(metrics);
  expect(lines.slice(0, 9)).toEqual([
    '# HELP moldau_requests Deprecated: use moldau_requests_total',
    '# TYPE moldau_requests counter',
    'moldau_requests{api="Fetch",version="4"} 3',
    '# HELP moldau_leaders Partitions that this broker leads.',
    '# TYPE moldau_leaders gauge',
    'moldau_leaders +Inf',
    '# HELP moldau_gc_pause_ms Deprecated: use moldau_gc_pause_seconds',
    '# TYPE moldau_gc_pause_ms histogram',
    'moldau_gc_pause_ms_bucket{le="0.25"} 1',
  ]);
  expect(lines.slice(-5)).toEqual([
    'moldau_gc_pause_ms_bucket{le="10000"} 2',
    'moldau_gc_pause_ms_bucket{le="+Inf"} 3',
    'moldau_gc_pause_ms_sum 100002.25',
    'moldau_gc_pause_ms_count 3',
    '',
  ]);
});

test('the series of one name are bounded, and nothing is lost from their sum', () => {
  const metrics = new MetricsRegistry();
  for (let user = 0; user < 5000; user++) metrics.count('logins', 1, { user: `u${user}` });
  const lines = linesOf(metrics).filter((line) => line.startsWith('moldau_'));
  expect([lines.length, lines.at(-1)]).toEqual([2001, 'moldau_logins{user="other"} 3000']);
});

test('quantiles are of the last durations', () => {
  const metrics = new MetricsRegistry();
  expect(quantileOf(metrics.recent('request_ms'), 0.99)).toBeUndefined();
  for (let count = 0; count < 5000; count++) metrics.duration('request_ms', 9999, { api: 'Produce' });
  for (let ms = 1024; ms > 0; ms--) metrics.duration('request_ms', ms, { api: 'Produce' });
  metrics.duration('request_ms', 5000, { api: 'Fetch' });
  const times = metrics.recent('request_ms', { api: 'Produce' });
  expect([0.5, 0.99, 1].map((share) => quantileOf(times, share))).toEqual([512, 1014, 1024]);
});

test('a long page comes in slices', () => {
  const samples = Array.from({ length: 2500 }, (_, partition): Sample => [1, { partition }]);
  expect([...slicesOf([family('kafka_brokers', samples)])].map((slice) => slice.match(/^kafka/gm)!.length)).toEqual([
    1000, 1000, 500,
  ]);
});

test('hostile text stays inside its label', () => {
  const [page] = slicesOf([family('kafka_brokers', [[1, { group: 'a"} 1\nup{x="\\' }]])]);
  expect(page!.split('\n').slice(2)).toEqual([String.raw`kafka_brokers{group="a\"} 1\nup{x=\"\\"} 1`, '']);
});

test('long or unprintable names are truncated, and stay distinct', () => {
  const long = 'x'.repeat(30_000);
  const cutInPair = `${'x'.repeat(238)}${'😀'.repeat(20)}`;
  const names = [
    `${long}a`,
    `${long}b`,
    labelValue(`${long}a`),
    'a\0',
    'a\r',
    'a\u202e',
    'a\ud800',
    'a\ud801',
    cutInPair,
  ];
  const shown = names.map(labelValue);
  expect(new Set(shown).size).toBe(names.length);
  for (const name of shown) {
    expect(name.length).toBeLessThanOrEqual(LABEL_LENGTH_MAX);
    expect(name).toMatch(/^[\w~\ufffd]+$/);
  }
  expect(['<script>', 'žluť 😀', ''].map(labelValue)).toEqual(['<script>', 'žluť 😀', '']);
});

test('a filter matches any part of a name, in bounded time', async () => {
  const select = (source: string, names: string[]) => new LabelFilter(source).select(names, String, async () => {});
  expect(await select('^or|log$', ['orders', 'more', 'weblog', 'logs', 'a\nlog'])).toEqual([
    'orders',
    'weblog',
    'a\nlog',
  ]);
  expect(await select('(a+)+b', ['a'.repeat(30_000)])).toEqual([]);
  for (const source of ['(', 'a)(b', 'a{1000}']) expect(() => new LabelFilter(source)).toThrow();
});

test('frequent reads do not shorten the window', () => {
  let [now, events] = [0, 3];
  const restart = () => {
    events = 0;
  };
  const window = new RecentWindow({ now: () => now as never }, (overMs) => [events, overMs], restart);
  const readAt = (ms: number) => {
    now = ms;
    return window.read();
  };
  expect([readAt(1000), readAt(15_000), readAt(17_000), readAt(30_000)]).toEqual([
    [3, 1000],
    [3, 15_000],
    [3, 15_000],
    [0, 15_000],
  ]);
});

test('removed series make room for new ones, and the others keep their values', () => {
  const [metrics, name] = [new MetricsRegistry(), 'share_dead_letters_total'];
  for (let group = 0; group < 2100; group++) metrics.count(name, 2, { group, topic: 'jobs' });
  metrics.removeSeries(name, ({ group }) => group !== 7);
  for (const group of [7, 'new']) metrics.count(name, 1, { group, topic: 'jobs' });
  expect(linesOf(metrics).filter((line) => line.startsWith('moldau_'))).toEqual([
    `moldau_${name}{group="7",topic="jobs"} 3`,
    `moldau_${name}{group="new",topic="jobs"} 1`,
  ]);
});
