import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { slicesOf } from './exposition.ts';
import { MetricsRegistry } from './metrics-registry.ts';
import { withReplacements } from './renamed-families.ts';
import { metricTable } from './table/metric-table.ts';

const root = join(import.meta.dirname, '../../../..');
const linesOf = (metrics: MetricsRegistry) => [...slicesOf(withReplacements(metrics.families()))].join('').split('\n');

test('a gauge that only grows is exported as a counter, and the released gauge stays', () => {
  const metrics = new MetricsRegistry();
  metrics.gauge('region_bytes_sendfile', () => 7);
  metrics.gauge('partitions', () => 2);
  expect(linesOf(metrics)).toEqual([
    '# HELP moldau_region_sendfile_bytes_total Bytes of regions that were sent with sendfile.',
    '# TYPE moldau_region_sendfile_bytes_total counter',
    'moldau_region_sendfile_bytes_total 7',
    '# HELP moldau_region_bytes_sendfile Deprecated: use moldau_region_sendfile_bytes_total',
    '# TYPE moldau_region_bytes_sendfile gauge',
    'moldau_region_bytes_sendfile 7',
    '# HELP moldau_partitions Replicas on this broker.',
    '# TYPE moldau_partitions gauge',
    'moldau_partitions 2',
    '',
  ]);
});

test('milliseconds become seconds in values, sums and bucket bounds, but not in counts', () => {
  const metrics = new MetricsRegistry();
  for (const ms of [2, 498]) metrics.duration('request_ms', ms, { door: 'kafka' });
  metrics.count('quota_throttle_ms', 1500);
  metrics.gauge('log_last_cleaned_ms_ago', () => 250);
  expect(linesOf(metrics)).toEqual(
    expect.arrayContaining([
      'moldau_request_seconds_bucket{le="0.0025",protocol="kafka"} 1',
      'moldau_request_seconds_bucket{le="+Inf",protocol="kafka"} 2',
      'moldau_request_seconds_sum{protocol="kafka"} 0.5',
      'moldau_request_seconds_count{protocol="kafka"} 2',
      'moldau_request_ms_bucket{le="2.5",door="kafka"} 1',
      'moldau_request_ms_sum{door="kafka"} 500',
      'moldau_quota_throttle_seconds_total 1.5',
      'moldau_log_last_cleaned_age_seconds 0.25',
    ]),
  );
});

test('the dashboards and alerts use only metrics that exist and are not deprecated', () => {
  const files = readdirSync(join(root, 'deploy/monitoring'), { recursive: true, withFileTypes: true });
  const texts = files.filter((file) => file.isFile()).map((file) => readFileSync(join(file.parentPath, file.name)));
  const used = new Set(texts.join().match(/\b(?:moldau|kafka|process|nodejs)_\w+/g));
  const isCurrent = (name: string) => {
    const metric = metricTable.get(name) ?? metricTable.get(name.replace(/_(?:bucket|sum|count)$/, ''));
    return metric !== undefined && metric.replacedBy === undefined;
  };
  expect(used).toContain('moldau_remote_cache_bytes');
  expect([...used].filter((name) => !isCurrent(name))).toEqual([]);
});

test.each([
  ['mirrors', 'moldau_mirror_'],
  ['queues', 'moldau_share_'],
  ['tiered-storage', 'moldau_remote_'],
])('the dashboard %s has panels for %s*', (name, prefix) => {
  const { panels } = JSON.parse(readFileSync(join(root, `deploy/monitoring/grafana/${name}.json`), 'utf8'));
  const query = expect.objectContaining({ expr: expect.stringContaining(prefix) });
  expect(panels).toContainEqual(expect.objectContaining({ targets: expect.arrayContaining([query]) }));
});
