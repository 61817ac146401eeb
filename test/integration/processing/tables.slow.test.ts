import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nullable, text, topic } from '@moldau/client';
import { openTable } from '@moldau/processing';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { isInstalled } from '../../kit/conda-programs.ts';
import { codeOf } from '../../kit/package/pages.ts';
import { runProgram } from '../../kit/run-program.ts';

const cluster = await startCluster({ brokers: 1 });
const warnings: string[] = [];
const ignore = () => {};
const logger = {
  debug: ignore,
  info: ignore,
  error: ignore,
  warn: (_: object, line: string) => void warnings.push(line),
};
const client = await cluster.client({ logger });
const producer = client.producer();
const folder = mkdtempSync(join(tmpdir(), 'moldau-tables-'));
afterAll(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

const KEYS = Array.from({ length: 30 }, (_, index) => `key-${index}`);

async function compacted(name: string, partitions: number) {
  const rows = topic(name, { key: text, value: nullable(text) });
  await client.admin.createTopic({ name, partitions, configs: { 'cleanup.policy': 'compact' } });
  const send = (key: string, value: string | null, partition?: number) =>
    producer.send({ topic: rows, key, value, partition });
  const grow = async (count: number) => {
    await client.admin.createPartitions(name, count);
    await expect
      .poll(async () => (await client.admin.metadata({ topics: [name] })).topics[0]!.partitions)
      .toHaveLength(count);
  };
  return { rows, send, grow, warned: () => warnings.filter((line) => line.includes(` ${name} `)) };
}

test.each([
  ['two values', 'old', 'new'],
  ['a value and a later tombstone', 'old', null],
  ['a tombstone and a later value', null, 'new'],
])('a table does not open if two partitions have %s of a key', async (name, first, second) => {
  const { rows, send } = await compacted(name.replaceAll(' ', '-'), 3);
  await send('a', first, 1);
  const stateDir = join(folder, name);
  await (await openTable(client, rows, { stateDir })).close();
  await send('a', second, 2);
  for (const options of [{}, { stateDir }, { stateDir }])
    await expect(openTable(client, rows, options)).rejects.toThrow(/-[12] also occurs in .*-[12], .* new topic/);
});

test('an open table warns when its topic grows, and fails when a key moves', async () => {
  const { rows, send, grow, warned } = await compacted('live', 1);
  await send('a', 'old');
  await using table = await openTable(client, rows);
  await grow(2);
  await send('b', 'new', 1);
  await expect.poll(() => table.get('b')).toBe('new');
  expect(warned()).toEqual([expect.stringContaining('has gained partitions')]);
  await send('a', null, 1);
  await expect
    .poll(() => Promise.try(() => table.get('a')).catch(String))
    .toMatch(/live-1 also occurs in live-0.* new topic/);
});

test.skipIf(!isInstalled('jq'))("the manual's commands repair a topic whose keys have moved", async () => {
  const { rows } = await compacted('prices', 2);
  const records = [
    ...KEYS.map((key) => ({ key, value: 'old', partition: 1 })),
    ...KEYS.slice(10).map((key, index) => ({ key, value: index < 10 ? null : 'new', partition: 0 })),
  ].map((record, index) => ({ ...record, topic: rows, timestamp: Date.now() + index }));
  // Within a partition the offset decides, even if the timestamps fall.
  const earlier = { topic: rows, partition: 1, timestamp: Date.now() - 1000 };
  records.push({ ...earlier, key: KEYS[0]!, value: 'last' }, { ...earlier, key: KEYS[1]!, value: null });
  await producer.sendMany(records);
  await expect(openTable(client, rows)).rejects.toThrow('new topic');
  const root = join(import.meta.dirname, '../../..');
  const [commands] = codeOf(join(root, 'docs/processing/tables.md'), 'sh');
  const env = { PATH: `${join(root, 'packages/cli/bin')}:${process.env.PATH}`, MOLDAU_BOOTSTRAP: cluster.bootstrap };
  await runProgram('bash', ['-eo', 'pipefail', '-c', commands!], { cwd: folder, env, timeoutMs: 300_000 });
  await using table = await openTable(client, topic('prices-2', { key: text, value: text }));
  const last = new Map(records.map(({ key, value }) => [key, value]));
  expect(new Map(table.entries())).toEqual(new Map([...last].filter(([, value]) => value !== null)));
});

test('a table of a topic that was created again equals it when it is opened again', async () => {
  const stateDir = join(folder, 'again');
  const { rows, send } = await compacted('again', 1);
  await send('a', 'old');
  await using open = await openTable(client, rows, { stateDir });
  await client.admin.deleteTopics(['again']);
  await compacted('again', 1);
  for (const key of ['b', 'c']) await send(key, 'new');
  await expect.poll(() => Promise.try(() => open.get('a')).catch(String)).toMatch(/open it again/);
  await open.close();
  await using table = await openTable(client, rows, { stateDir });
  expect(Object.fromEntries(table.entries())).toEqual({ b: 'new', c: 'new' });
});

test('a table warns once of a topic that grew while it was closed', async () => {
  const { rows, send, grow, warned } = await compacted('closed', 2);
  await Promise.all(KEYS.map((key) => send(key, key)));
  await (await openTable(client, rows, { stateDir: folder })).close();
  expect(warned()).toEqual([]);
  await grow(3);
  for (const [index, stateDir] of [folder, undefined].entries()) {
    await using table = await openTable(client, rows, { stateDir });
    expect(new Map(table.entries())).toEqual(new Map(KEYS.map((key) => [key, key])));
    expect(warned()).toHaveLength(index + 1);
  }
});

test('another partitioner causes no warning, and a restart reads only what is new', async () => {
  const { rows, send, warned } = await compacted('other', 3);
  for (const value of ['old', null, 'new']) await Promise.all(KEYS.map((key, index) => send(key, value, index % 3)));
  for (const wanted of [90, 0]) {
    let total = -1;
    await using table = await openTable(client, rows, { stateDir: folder, onProgress: (at) => (total = at.total) });
    expect([total, ...KEYS.map((key) => table.get(key))]).toEqual([wanted, ...KEYS.map(() => 'new')]);
  }
  expect(warned()).toEqual([]);
});

test('closing the client waits for a table that is still opening', async () => {
  const { rows } = await compacted('opening', 1);
  const [closing, stateDir] = [await cluster.client(), join(folder, 'opening')];
  let outcome = 'pending';
  const opening = openTable(closing, rows, { stateDir }).catch((error) => (outcome = error.message));
  await closing.close();
  const files = readdirSync(stateDir, { recursive: true });
  await opening;
  expect([outcome, readdirSync(stateDir, { recursive: true })]).toEqual(['it is closed', files]);
});
