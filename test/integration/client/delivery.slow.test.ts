import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { quickRemoval } from '../../kit/client-protocol.ts';
import { ChildProgram, until } from '../../kit/programs/child-program.ts';

const RECORDS = 100;
const BATCH = 10;
const worker = new URL('delivery-worker.ts', import.meta.url);
const values = Array.from({ length: RECORDS }, (_, index) => `${index}`);

async function startWithOrders() {
  const cluster = await startCluster({ settings: quickRemoval() });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  await client.producer().sendMany(values.map((value) => ({ topic: 'orders', value })));
  return cluster;
}

/** Checks docs/concepts/delivery-semantics.md: a worker is killed at the worst moment, and another one takes over. */
test.each([
  { promise: 'at most once', lost: true, repeated: false },
  { promise: 'at least once', lost: false, repeated: true },
  { promise: 'at least once, by itself', lost: false, repeated: true },
])('$promise', async ({ promise, lost, repeated }) => {
  await using cluster = await startWithOrders();
  await using first = new ChildProgram(worker, cluster.bootstrap, promise, 'dies');
  expect(await first.end()).toBe('SIGKILL');
  await using second = new ChildProgram(worker, cluster.bootstrap, promise, 'lives');
  await until([second], () => second.lines.includes(values.at(-1)!));

  const handled = [...first.lines, ...second.lines];
  const losses = values.filter((value) => !handled.includes(value)).length;
  const repeats = handled.length - new Set(handled).size;
  expect([losses > 0, repeats > 0]).toEqual([lost, repeated]);
  expect(losses + repeats).toBeLessThanOrEqual(BATCH);
});

test('exactly once, when the offset is stored with the results', async () => {
  await using cluster = await startWithOrders();
  const folder = mkdtempSync(join(tmpdir(), 'moldau-test-'));
  const results = join(folder, 'results');
  writeFileSync(results, '');
  const start = (fate: string) =>
    new ChildProgram(new URL('storing-worker.ts', import.meta.url), cluster.bootstrap, results, fate);
  const stored = () => readFileSync(results, 'utf8').trim().split('\n');
  await using first = start('dies');
  expect(await first.end()).toBe('SIGKILL');
  expect(stored().length).toBe(BATCH);
  await using second = start('lives');
  await until([second], () => stored().length >= RECORDS);
  expect(stored()).toEqual(values);
  rmSync(folder, { recursive: true });
});
