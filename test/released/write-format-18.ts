// Writes format-18.tar.gz, with the directory `1` of a node and the state directory `state`. Once the format is
// released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-18.ts
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { TaskRecords } from '@moldau/processing/internal';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { until } from '../kit/until.ts';
import { clockFrom, NODE_SETTINGS, WRITTEN_AT } from './format-14-application.ts';
import { defineShop, name, names, order, orders, results } from './format-18-application.ts';

Date.now = clockFrom(WRITTEN_AT);
await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
await nodes.startReady([1]);
const client = await nodes.client([1]);
const stateDir = join(nodes.directory, 'state');
for (const input of [orders, names]) await client.admin.createTopic({ ...input, partitions: 2 });
await client.admin.createTopic({ ...results, partitions: 1 });

async function runUntil(what: string, holds: () => Promise<boolean>): Promise<void> {
  const ending = new AbortController();
  const done = defineShop().run(client, { stateDir, signal: ending.signal, idleMs: Number.POSITIVE_INFINITY });
  await Promise.all([done, until(what, holds).finally(() => ending.abort())]);
}

const hasResults = (count: number) => async () => (await readTopic(client, results)).length === count;

/** Whether the senders of the repartition, and the joins of the table, have different offsets in task 0. */
async function hasSeveralOffsets(): Promise<boolean> {
  const records = await readTopic(client, 'shop.tasks');
  const last = records.findLast(({ key, partition }) => partition === 0 && String(key) === 'progress')!;
  const progress = new Map(JSON.parse(String(last.value)) as TaskRecords['progress']);
  const [{ senders }, { joins }] = [progress.get('shop.by-product.repartition')!, progress.get(names.name)!];
  return senders![0]! < senders![1]! && joins![0]!.offset !== joins![1]!.offset;
}

await client.producer().sendMany([name('ann', 'Ann', 0), name('dan', 'Dan', 0), name('tea', 'green', 0)]);
await client.producer().sendMany([order('ann', 10), order('dan', 20)]);
await runUntil('the first orders have results', hasResults(2));

await client.admin.createPartitions(orders, 4);
const grown = await nodes.client([1]);
await grown.producer().send(order('ann', 30));
await runUntil('the order in an added partition has a result', hasResults(3));

// The transaction holds task 1 back. So the orders of task 0 wait in the repartition topic, and only one join takes the new rows.
await grown.producer({ transactionalId: 'held' }).transaction(async (tx) => {
  await tx.send(order('dan', 40));
  await grown.producer().sendMany([name('tea', 'black', 55), name('ann', 'Anna', 55)]);
  await grown.producer().sendMany([order('ann', 50), order('ann', 60)]);
  await runUntil('the orders wait', hasSeveralOffsets);
});
assert((await hasSeveralOffsets()) && (await hasResults(3)()));
assert((await readTopic(client, 'shop.by-product.repartition')).some(({ value }) => String(value) === '60 Anna'));

await Promise.all([client.close(), grown.close()]);
await nodes.stop(1);
const archive = join(import.meta.dirname, 'format-18.tar.gz');
execFileSync('tar', ['-czf', archive, '--exclude=*-lock', '-C', nodes.directory, '1', 'state']);
