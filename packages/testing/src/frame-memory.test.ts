import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@moldau/core';
import { expect, test } from 'vitest';
import { freePorts } from './free-ports.ts';
import { nodeConfigurations, portsFor } from './node-configurations.ts';
import { TestCluster } from './test-cluster.ts';
import { TestNode } from './test-node.ts';

/** More than fits in a node's cache. */
const ROUND = 40;

const videoOf = (number: number) => Buffer.alloc(900_000, number);

async function freshFrames(httpPort: number): Promise<number> {
  const page = await (await fetch(`http://127.0.0.1:${httpPort}/metrics`)).text();
  return Number(/^moldau_frames\{memory="fresh"\} (\d+)$/m.exec(page)![1]);
}

test('once their caches are full, leader and follower reuse memory for large records', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'moldau-'));
  const ports = await freePorts(portsFor(2));
  const configurations = nodeConfigurations(2, ports, directory, { 'min.insync.replicas': 2 });
  const nodes = configurations.map((configuration) => new TestNode(configuration, silentLogger));
  await using cluster = new TestCluster(`127.0.0.1:${ports[0]}`, nodes, directory);
  await Promise.all(nodes.map((node) => node.start()));
  await Promise.all(nodes.map((node) => node.ready()));
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'videos', partitions: 1 });
  const producer = client.producer();
  let sent = 0;
  const round = async () => {
    for (const end = sent + ROUND; sent < end; sent++) await producer.send({ topic: 'videos', value: videoOf(sent) });
    return await Promise.all([ports[2]!, ports[5]!].map(freshFrames));
  };
  const [before, after] = [await round(), await round()];
  for (const [node, fresh] of after.entries()) expect(fresh - before[node]!).toBeLessThanOrEqual(ROUND / 5);
  const records = await cluster.records('videos');
  expect(records.map(({ value }, number) => videoOf(number).equals(value!))).toEqual(Array(sent).fill(true));
});
