import { globSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { expect, test } from 'vitest';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { startReady } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { until } from '../kit/until.ts';

const configs = { 'remote.storage.enable': 'true', 'local.retention.bytes': '0', 'file.delete.delay.ms': '100' };

async function offload(client: Cluster, value: string, endOffset: number): Promise<void> {
  const place = { topic: 'web', partition: 0 };
  await client.producer().send({ ...place, value });
  await until(`${value} is only in the store`, async () => {
    const [state] = await client.admin.describeReplicas([place]);
    return state!.remote?.localStartOffset === endOffset;
  });
}

async function values({ client }: NodeProcess, count: number): Promise<string> {
  return (await moldau(['consume', 'web', '--from-beginning', '--max-messages', String(count)], '', client)).stdout;
}

test('a bucket of version 0.1 is restored, and that version reads what today writes', async () => {
  await using nodes = new ProcessCluster();
  const former = unpackFormerVersion(join(nodes.directory, 'former'), 12);
  const store = join(nodes.directory, 'store');
  mkdirSync(store);
  const settings = { 'remote.log.storage.url': `file://${store}`, 'remote.log.manager.task.interval.ms': 200 };
  const startFormer = async (node: NodeProcess) => {
    await node.start({ program: former });
    await node.ready();
    return await nodes.connect([node]);
  };

  const lost = await nodes.add(1, settings);
  const client = await startFormer(lost);
  await client.admin.createTopic({ name: 'web', partitions: 2, replicationFactor: 1, configs });
  await offload(client, 'a', 1);
  await lost.end();
  expect(globSync('topics/*/1', { cwd: store })).toEqual([]);

  const node = await nodes.add(1, settings);
  await startReady(node);
  expect(await moldau(['storage', 'restore', '--all', '--take-over'], '', node.client)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('restored web: 2 partitions, 1 offset'),
    stderr: expect.stringContaining("no manifest for partition 1 of 'web'"),
  });
  await offload(await nodes.connect([node]), 'b', 2);
  await node.end('SIGINT');
  const ofEmptyPartition = globSync(join(store, 'topics/*/1/manifests/*'));
  expect(readFileSync(ofEmptyPartition[0]!, 'latin1')).toContain('"lineage"');

  // As in a rolling upgrade, a leader of the former version follows one of today's.
  const downgraded = await startFormer(node);
  const { storage } = downgraded.admin;
  expect(await values(node, 2)).toBe('a\nb\n');
  const { remoteId } = (await storage.status()).topics[0]!;
  const { partitions } = await storage.restore(remoteId, { name: 'copy', validateOnly: true });
  expect(partitions.map(({ endOffset }) => endOffset)).toEqual([2, 0]);
  await offload(downgraded, 'c', 3);
  expect(await values(node, 3)).toBe('a\nb\nc\n');
  const problems = (await storage.check({ full: true })).flatMap((partition) => partition.problems);
  expect(problems.filter(({ kind }) => kind !== 'orphan')).toEqual([]);
});
