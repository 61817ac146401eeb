import { renameSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

test('a quorum recovery names an offline directory, and keeps its replicas', async () => {
  await using nodes = new ProcessCluster();
  const [one, two, three] = await nodes.voters({ 'min.insync.replicas': 1, 'balancer.node.lost.ms': 60_000 });
  const disk = `${one.dir}-b`;
  one.configure({ 'log.dirs': `${one.dir},${disk}` });
  await startReady(one, two, three);
  const client = await nodes.connect([one]);
  const cli = (...words: string[]) => moldau(words, '', one.client);
  const values = async (topic: string) => (await readAll(client, topic)).map(({ value }) => String(value));
  for (const [topic, path] of Object.entries({ here: one.dir, away: disk })) {
    await client.admin.createTopic({ name: topic, replicationFactor: 3 });
    await using producer = client.producer();
    await producer.send({ topic, value: topic });
    await until(`${topic} is in ${path}`, async () => {
      return (await cli('logdirs', 'move', `${topic}-0`, '--broker', '1', '--to', path, '--wait')).code === 0;
    });
  }
  await until('all replicas are in sync', async () =>
    (await client.admin.metadata()).topics.every(({ partitions }) => partitions[0]!.isr.length === 3),
  );

  await Promise.all([one, two, three].map((node) => node.end()));
  renameSync(disk, `${disk}-away`);
  await one.start();
  const recover = (...words: string[]) => moldau(['quorum', 'recover', one.file, '--lost', '2,3', ...words]);
  const preview = await until('the preview succeeds', async () => (await recover()).stdout);
  expect(preview).toContain(`warning: ${disk} of node 1 is offline`);
  const { topics, offline } = JSON.parse((await recover('--execute', '--json')).stdout);
  expect(offline).toEqual([{ node: 1, path: disk }]);
  expect(topics).toContainEqual(expect.objectContaining({ name: 'away', withoutCopy: [0] }));
  await one.ready();
  expect(await values('here')).toEqual(['here']);
  // An election must not start the partition empty while its only replica is offline.
  await cli('elect-leaders', 'away', '--unclean');
  const [away] = (await client.admin.metadata({ topics: ['away'] })).topics[0]!.partitions;
  expect(away!.isr).toEqual([]);

  await one.end('SIGINT');
  renameSync(`${disk}-away`, disk);
  await startReady(one);
  await until('the election succeeds', async () => (await cli('elect-leaders', 'away', '--unclean')).code === 0);
  expect(await values('away')).toEqual(['away']);
});
