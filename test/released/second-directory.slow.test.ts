import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import { startReady } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { Ledger } from '../kit/load/ledger.ts';
import { NumberedLoad } from '../kit/load/numbered-load.ts';
import { verify } from '../kit/load/verify.ts';
import { until } from '../kit/until.ts';

test('a node of an earlier release gains a second directory without copying data', async () => {
  await using nodes = new ProcessCluster();
  const former = unpackFormerVersion(join(nodes.directory, 'former'), 6);
  // That release ignored metadata.log.dir, and the node must not follow it now.
  const node = await nodes.add(1, { 'metadata.log.dir': join(nodes.directory, 'ignored') });
  const second = `${node.dir}-second`;
  const replicas = (path: string) => readdirSync(path).filter((name) => /^(old|new)-/.test(name));
  const inodes = () => [0, 1].map((i) => statSync(join(node.dir, `old-${i}/${'0'.repeat(20)}.log`)).ino);
  const [old, fresh] = [new Ledger('old', 2), new Ledger('new', 4)];
  await node.start({ program: former });
  const client = await until('the node serves', () => nodes.connect([node]));
  await client.admin.createTopic({ name: 'old', partitions: 2 });
  await new NumberedLoad(client, old, { count: 500 }).done();
  await node.end('SIGINT');
  const before = inodes();

  // With one directory, the node can still go back.
  await startReady(node);
  await node.end('SIGINT');
  await node.start({ program: former });
  await verify(client, old);
  await node.end('SIGINT');

  node.configure({ 'log.dirs': `${second},${node.dir}` });
  await startReady(node);
  await client.admin.createTopic({ name: 'new', partitions: 4 });
  await new NumberedLoad(client, fresh, { count: 500 }).done();
  for (const ledger of [old, fresh]) await verify(client, ledger);
  expect([old.acknowledged, fresh.acknowledged, inodes()]).toEqual([500, 500, before]);
  expect(replicas(second).map((name) => name.slice(0, 3))).toEqual(['new', 'new', 'new']);
  await node.end('SIGINT');

  node.configure({ 'log.dirs': node.dir });
  await node.start({ program: former });
  await until('the earlier release has exited', () => !node.isRunning);
  expect(node.log).toContain('with several log directories, which need a later version of Moldau');
});
