// Writes format-14.tar.gz, with the directory `1` of a node and the state directory `state`. Once the format is
// released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-14.ts
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { openTable } from '@moldau/processing';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { until } from '../kit/until.ts';
import {
  clicks,
  clockFrom,
  defineShop,
  event,
  HALF_HOUR,
  jobs,
  NODE_SETTINGS,
  names,
  results,
  runWithJobs,
  ticks,
  views,
  WRITTEN_AT,
} from './format-14-application.ts';

Date.now = clockFrom(WRITTEN_AT);
await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
await nodes.startReady([1]);
const client = await nodes.client([1]);
const { admin } = client;
const stateDir = join(nodes.directory, 'state');
for (const input of [clicks, views]) await admin.createTopic({ ...input, partitions: 2 });
await admin.createTopic({ ...names, partitions: 2, configs: { 'cleanup.policy': 'compact' } });
await admin.createTopic({ ...results, partitions: 1 });
await jobs.createTopics(client);

const producer = client.producer();
await producer.send({ topic: names, key: 'a', value: 'Zoë', timestamp: WRITTEN_AT });
const events = [
  ...ticks(0),
  event(clicks, 'a', 1, 10),
  event(clicks, 'b', 2, 20),
  event(clicks, 'd@é', 64, 20),
  event(views, 'a', 100, 15),
  event(views, 'c', 200, 15),
];
await producer.sendMany(events);
const job = (id: string) => ({ id, record: { topic: results, key: id, value: `job ${id}`, headers: { trace: 'é' } } });
for (const id of ['once', 'canceled']) await jobs.schedule(producer, { ...job(id), at: WRITTEN_AT + HALF_HOUR });
await jobs.schedule(producer, { ...job('daily'), cron: '30 1 * * *', timeZone: 'Europe/Prague' });

// The run ends in the round of the last click, so that click stays unread in the repartition topic.
const ending = new AbortController();
const shop = defineShop((value) => value === 4 && ending.abort());
const done = runWithJobs(shop, client, stateDir, ending.signal);
await until(
  'the input is processed',
  () => shop.status().processed === events.length + 1 && jobs.status().processed === 3,
);
await until('the repartition topic is read', async () =>
  (await readTopic(client, 'shop.hopping.changelog')).some(({ value }) => String(value) === '67'),
);
await producer.send(event(clicks, 'a', 4, 30));
await done;
await until('the last click is committed', async () =>
  (await readTopic(client, 'shop.all.repartition')).some(({ value }) => String(value) === '4'),
);
assert.equal(String((await readTopic(client, 'shop.hopping.changelog')).at(-1)!.value), '67');

await jobs.cancel(producer, 'canceled');
await jobs.schedule(producer, { ...job('unread'), at: WRITTEN_AT + HALF_HOUR });
await openTable(client, names, { stateDir });
const [end] = await admin.listOffsets([{ topic: results, partition: 0, at: 'end' }]);
await admin.deleteRecords([{ topic: results, partition: 0, offset: end!.offset }]);
await client.close();
await nodes.stop(1);
const archive = join(import.meta.dirname, 'format-14.tar.gz');
execFileSync('tar', ['-czf', archive, '--exclude=*-lock', '-C', nodes.directory, '1', 'state']);
