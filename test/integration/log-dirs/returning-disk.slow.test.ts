import { mkdirSync, renameSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { until } from '../../kit/until.ts';

test('the only copy survives a start with an empty directory in its place', async () => {
  await using nodes = new ProcessCluster();
  const node = await nodes.add(1, {});
  const disk = `${node.dir}-b`;
  node.configure({ 'log.dirs': `${node.dir},${disk}`, 'cordoned.log.dirs': node.dir });
  await startReady(node);
  const client = await nodes.connect([node]);
  const values = async (topic: string) => (await readAll(client, topic)).map(({ value }) => String(value));
  const elect = (topic: string) =>
    until(`${topic} has a leader`, async () => {
      await client.admin.electLeaders({ unclean: true, partitions: [{ topic, partition: 0 }] });
      return (await client.admin.metadata({ topics: [topic] })).topics[0]!.partitions[0]!.leader === 1;
    });
  for (const topic of ['kept', 'abandoned']) {
    await client.admin.createTopic({ name: topic });
    await using producer = client.producer();
    await producer.send({ topic, value: 'old' });
  }

  await node.end();
  renameSync(disk, `${disk}-away`);
  mkdirSync(disk);
  await startReady(node);
  await elect('abandoned');
  expect(await values('abandoned')).toEqual([]);

  await node.end('SIGINT');
  renameSync(disk, `${disk}-empty`);
  renameSync(`${disk}-away`, disk);
  await startReady(node);
  await elect('kept');
  expect(await values('kept')).toEqual(['old']);
});
