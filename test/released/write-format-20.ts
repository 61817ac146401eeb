// Writes format-20.tar.gz, with the directory `1` of a node. Once the format is released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-20.ts
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { topic } from '@moldau/client';
import { runSink, runSource } from '@moldau/connectors';
import { type DescribedApplication, runJob } from '@moldau/operations';
import { scheduler, topology } from '@moldau/processing';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { NumberSink, NumberSource, start } from '../kit/connectors/runners.ts';
import { codecs } from '../kit/stopped-applications.ts';
import { clockFrom, HALF_HOUR, NODE_SETTINGS, WRITTEN_AT } from './format-14-application.ts';

Date.now = clockFrom(WRITTEN_AT);
await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
await nodes.startReady([1]);
const client = await nodes.client([1]);
await client.admin.createTopics(['numbers', 'checked', 'mail'].map((name) => ({ name, partitions: 1 })));
const stateDir = join(nodes.directory, 'state');
const jobs = scheduler('jobs');
const runs = {
  feed: start((options) => runSource(client, 'feed', new NumberSource('numbers', 3), options)),
  store: start((options) => runSink(client, 'store', ['numbers'], new NumberSink(), options)),
  jobs: start(({ signal }) => jobs.run(client, { stateDir, signal })),
};
for (const [name, run] of Object.entries(runs))
  await run.until(async () =>
    (await readTopic(client, `${name}.moldau-status`)).some(({ partition }) => partition === 0),
  );
for (const run of Object.values(runs)) await run.stop();

// The scheduler has stopped, so these requests stay unread. The first names a time that its job does not have.
const [producer, at] = [client.producer(), WRITTEN_AT + 48 * HALF_HOUR];
const asRunning = { name: 'jobs', requests: ['run'] } as Partial<DescribedApplication> as DescribedApplication;
for (const [id, due] of Object.entries({ kept: at - 1, run: at })) {
  await jobs.schedule(producer, { id, at, record: { topic: 'mail', value: id } });
  await runJob(producer, asRunning, id, due);
}

const check = topology('check');
const reject = (): number => {
  throw new RangeError('too small');
};
check
  .stream(topic('numbers', { value: codecs.value }))
  .map(reject)
  .to(topic('checked', { value: codecs.value }));
await assert.rejects(check.run(client));

await client.close();
await nodes.stop(1);
execFileSync('tar', [
  '-czf',
  join(import.meta.dirname, 'format-20.tar.gz'),
  '--exclude=*-lock',
  '-C',
  nodes.directory,
  '1',
]);
