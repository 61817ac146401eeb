import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { moldau } from '../../kit/programs/moldau.ts';

test('doctor, the console, a metric and the log name a coordinator that cannot load its partition', async () => {
  await using nodes = new ProcessCluster();
  const node = await nodes.add(1, { 'offsets.topic.num.partitions': 1 });
  await node.start();
  const client = await nodes.connect();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  await client.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 0 }]);
  const doctor = () => moldau(['doctor', '--bootstrap', node.client]);
  expect(await doctor()).toMatchObject({ code: 0 });
  await node.end('SIGTERM');
  const segment = join(node.dir, '__consumer_offsets-0', `${'0'.repeat(20)}.log`);
  const bytes = readFileSync(segment);
  bytes[bytes.length - 5]! ^= 1;
  writeFileSync(segment, bytes);
  await node.start();

  await node.logged('a part of this node has stopped');
  const named = 'on node 1, the group coordinator of __consumer_offsets-0 has been stopped for';
  expect(await doctor()).toMatchObject({ code: 1, stdout: expect.stringContaining(named) });
  const page = async (path: string) => await (await fetch(`http://${node.http}/${path}`)).text();
  expect(await page('metrics')).toContain('moldau_stopped_parts{part="group coordinator"} 1');
  await expect.poll(() => page('api/v1/cluster')).toContain(named);
});
