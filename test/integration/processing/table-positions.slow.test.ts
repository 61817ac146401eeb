// A table notices that its log has lost records or tombstones, and equals its topic when it is opened again.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openTable } from '@moldau/processing';
import { afterAll, expect, test } from 'vitest';
import { LosingCluster, rowsIn, rowsTopic } from '../../kit/clusters/losing-cluster.ts';

const cluster = await LosingCluster.start();
const stateDir = mkdtempSync(join(tmpdir(), 'moldau-tables-'));
afterAll(async () => {
  await cluster[Symbol.asyncDispose]();
  rmSync(stateDir, { recursive: true });
});

/** Opens the table, compares it with its topic, and returns the number of offsets that it had to read. */
async function restore(name: string, directory = stateDir): Promise<number> {
  let count = 0;
  const onProgress = ({ total }: { total: number }) => (count = total);
  await using table = await openTable(cluster.client, rowsTopic(name), { stateDir: directory, onProgress });
  expect(Object.fromEntries(table.entries())).toEqual(await rowsIn(cluster.client, name));
  return count;
}

test('a truncation ends an open table, and its file and that of a closed one are rebuilt', async () => {
  const other = join(stateDir, 'other');
  await cluster.create('elected', { a: '1' });
  await cluster.stopFollower();
  await cluster.write('elected', { a: 'lost', b: 'lost' });
  await restore('elected');
  await using open = await openTable(cluster.client, rowsTopic('elected'), { stateDir: other });
  await cluster.electUncleanly('elected');
  await cluster.write('elected', { c: '2', d: '2' });
  expect([await restore('elected'), await restore('elected')]).toEqual([3, 0]);
  await expect.poll(() => (async () => open.get('c'))().catch(String)).toMatch(/truncated.*open it again/);
  await open.close();
  expect(await restore('elected', other)).toBe(3);
});

test('a file is rebuilt if compaction has removed a tombstone that it lacks, however recent it is', async () => {
  await cluster.create('deleted', { a: '1', b: '1' });
  await restore('deleted');
  await cluster.write('deleted', { a: null });
  await cluster.compact('deleted', 'a', 0, 0);
  await restore('deleted');
  expect(await restore('deleted')).toBe(0);
});
