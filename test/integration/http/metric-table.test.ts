// Compares the metric table with the pages of a real node, and with the calls in the source for events that this run does not cause.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { WAIT } from '@moldau/test-kit';
import { startCluster } from '@moldau/testing';
import { beforeAll, expect, test, vi } from 'vitest';
import { metricTable } from '../../../packages/server/src/metrics/table/metric-table.ts';

const packages = join(import.meta.dirname, '../../../packages');
const TYPES: Readonly<Record<string, string>> = { count: 'counter', gauge: 'gauge', duration: 'histogram' };
const LINUX_ONLY = /^process_\w+_fds$|_linux_/;

/** The label names of each metric on the pages. */
const scraped = new Map<string, Set<string>>();
let pages = '';

const recorded = globSync('*/src/**/*.ts', { cwd: packages, exclude: ['**/*.test.ts', 'simulator/**'] }).flatMap(
  (path) =>
    Array.from(
      readFileSync(join(packages, path), 'utf8').matchAll(
        /\.(count|gauge|duration)\(\s*'(\w+)'(?:[^;]*?, \{([^}]*)\}\))?/g,
      ),
      ([, method, name, labels]) => ({
        name: `moldau_${name}`,
        type: TYPES[method!],
        labels: labels?.match(/(?<=^\s*|,\s*)\w+/g) ?? [],
      }),
    ),
);

beforeAll(async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  await client.producer().send({ topic: 'web', value: 'a' });
  for await (const _ of client.consumer({ topics: ['web'], from: 'beginning' })) break;
  await client.admin.alterGroupOffsets('shop', [{ topic: 'web', partition: 0, offset: 1 }]);
  await client.admin.createQueue({ group: 'mail', topics: ['web'] });
  const scrape = async (path: string) => (await fetch(`http://${cluster.http[0]}${path}`)).text();
  await vi.waitFor(async () => {
    pages = `${await scrape('/metrics')}${await scrape('/metrics/cluster')}`;
    expect(pages).toContain('kafka_consumergroup_lag_sum{');
  }, WAIT);
  for (const [, series, labels = ''] of pages.matchAll(/^(\w+)(?:\{(.*)\})? \S+$/gm)) {
    const base = series!.replace(/_(?:bucket|sum|count)$/, '');
    const name = metricTable.get(base)?.type === 'histogram' ? base : series!;
    const names = scraped.get(name) ?? new Set();
    for (const [label] of labels.matchAll(/\w+(?==")/g)) if (label !== 'le') names.add(label);
    scraped.set(name, names);
  }
});

test('every metric that a node exports is in the table, with the same labels', () => {
  expect(scraped.size).toBeGreaterThan(100);
  for (const [name, labels] of scraped)
    expect.soft(metricTable.get(name)?.labels.toSorted(), name).toEqual([...labels].sort());
});

test('every metric that a node exports has the help text and type of the table', () => {
  for (const name of scraped.keys()) {
    const { help, type } = metricTable.get(name) ?? {};
    expect.soft(pages.includes(`# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`), name).toBe(true);
  }
});

test('every metric that the source records is in the table, with the same type and labels', () => {
  expect(recorded).toContainEqual({ name: 'moldau_handshakes_refused', type: 'counter', labels: ['listener'] });
  for (const { name, type, labels } of recorded)
    expect.soft(metricTable.get(name), name).toMatchObject({ type, labels: expect.arrayContaining(labels) });
});

test('every metric in the table is exported by a node or recorded in the source', () => {
  const emitted = new Set([
    ...scraped.keys(),
    ...recorded.flatMap(({ name }) => [name, metricTable.get(name)?.replacedBy]),
  ]);
  const expected = [...metricTable.keys()].filter((name) => process.platform === 'linux' || !LINUX_ONLY.test(name));
  expect(expected.filter((name) => !emitted.has(name))).toEqual([]);
});
