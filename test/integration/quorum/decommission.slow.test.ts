// Decommissions real nodes that run in this process.
import type { Cluster } from '@moldau/client';
import type { NodeId } from '@moldau/core';
import { expect, test } from 'vitest';
import { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const BROKER = { 'process.roles': 'broker' };

async function startWithBrokers(cluster: NodeCluster, ids: readonly number[]): Promise<Cluster> {
  await cluster.start(1);
  await Promise.all(ids.map((id) => cluster.start(id, { ...cluster.seeds(1), ...BROKER })));
  await cluster.ready(1, ...ids);
  return cluster.client([1]);
}

async function send(client: Cluster, topic: string, ...values: string[]): Promise<void> {
  await using producer = client.producer();
  await Promise.all(values.map((value) => producer.send({ topic, value })));
}

const valuesOf = async (client: Cluster, topic: string) =>
  (await readAll(client, topic)).map(({ value }) => String(value));
const describeNode = async (client: Cluster, id: number) =>
  (await client.admin.describeNodes()).nodes.find((node) => node.id === id)!;
const reaches = (client: Cluster, id: number, state: string) =>
  until(`node ${id} is ${state}`, async () => (await describeNode(client, id)).state === state);

test('accepted data loss keeps the longest remaining copy, and spares the node that was running', async () => {
  await using cluster = await NodeCluster.create();
  const client = await startWithBrokers(cluster, [2, 3, 4]);
  await client.admin.createTopic({ name: 'web', assignment: [[3, 2]] });
  await client.admin.createTopic({ name: 'logs', assignment: [[4]] });
  await send(client, 'web', 'a', 'b');
  await send(client, 'logs', 'kept');
  await cluster.stop(2);
  await send(client, 'web', 'only on 3');
  await cluster.kill(3);
  await cluster.start(2, { ...cluster.seeds(1), ...BROKER });
  await reaches(client, 2, 'active');
  await reaches(client, 3, 'down');

  await expect(client.admin.decommissionNodes([3, 4])).rejects.toThrow(/last complete copy of web-0/);
  const accept = (...words: string[]) =>
    moldau(['node', 'decommission', '3', '--accept-data-loss', ...words, '--bootstrap', cluster.address(1)]);
  expect((await accept()).stdout).toMatch(/last complete copy of web-0\n.* --execute --partitions=web-0\n$/);
  expect(await accept('--execute', '--partitions', 'logs-0')).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/would also give up records of web-0/),
  });
  const plan = await client.admin.decommissionNodes([3, 4], { acceptDataLoss: true });
  expect(plan.nodes.map(({ lastCopies }) => lastCopies)).toEqual([['web-0'], []]);
  expect(plan.warnings).toEqual([expect.stringMatching(/node 4 is running/)]);
  await reaches(client, 3, 'decommissioned');
  await reaches(client, 4, 'decommissioned');
  expect([await valuesOf(client, 'web'), await valuesOf(client, 'logs')]).toEqual([['a', 'b'], ['kept']]);
});

test('a decommissioned node is idle, and returns after a recommission without a restart', async () => {
  await using cluster = await NodeCluster.create();
  const client = await startWithBrokers(cluster, [2]);
  await client.admin.createTopic({ name: 'web', assignment: [[2]] });
  await send(client, 'web', 'a');
  await client.admin.decommissionNodes([2]);
  await until('node 2 is idle', () => cluster.node(2).maintenance.isDecommissioned && !cluster.node(2).isReady);
  expect(await cluster.node(2).maintenance.waitUntilSafeToStop()).toBe(true);

  await client.admin.recommissionNodes([2]);
  await reaches(client, 2, 'active');
  await client.admin.alterPartitionReassignments([{ topic: 'web', partition: 0, replicas: [2] }]);
  await until('web-0 is back on node 2', async () => (await describeNode(client, 2)).leaders === 1);
  await send(client, 'web', 'b');
  expect(await valuesOf(client, 'web')).toEqual(['a', 'b']);
});

test("the only node is replaced by another, and cordoned.log.dirs in a node's file keeps topics off it", async () => {
  await using cluster = await NodeCluster.create();
  const client = await startWithBrokers(cluster, []);
  await client.admin.createTopic({ name: 'web' });
  await send(client, 'web', 'a');
  await expect(client.admin.decommissionNodes([1])).rejects.toThrow(/no voter would remain/);
  await Promise.all([
    cluster.start(2, cluster.seeds(1)),
    cluster.start(3, { ...cluster.seeds(1), ...BROKER, 'cordoned.log.dirs': '*' }),
  ]);
  await until('node 2 is a standby', async () => (await describeNode(client, 2)).quorumRole === 'standby');
  await Promise.all([2, 3].map((id) => reaches(client, id, 'active')));
  await client.admin.createTopic({ name: 'logs', partitions: 6 });
  await client.admin.decommissionNodes([1]);
  await reaches(client, 1, 'decommissioned');
  await cluster.stop(1);

  const successor = await cluster.client([2]);
  expect(await describeNode(successor, 2)).toMatchObject({ quorumRole: 'leader', replicas: 7 });
  expect(await valuesOf(successor, 'web')).toEqual(['a']);
});

test('a node that drops its broker role is healthy at once, and its broker goes with its last replica', async () => {
  await using cluster = await NodeCluster.create();
  const client = await startWithBrokers(cluster, []);
  await cluster.startReady([2], cluster.seeds(1));
  await client.admin.createTopic({ name: 'web', assignment: [[1, 2]] });
  await cluster.stop(2);
  await cluster.startReady([2], { ...cluster.seeds(1), 'process.roles': 'controller' });
  await expect
    .poll(() => describeNode(client, 2))
    .toMatchObject({ roles: ['controller'], state: 'active', hasDroppedBrokerRole: true, replicas: 1 });

  await cluster.start(3, { ...cluster.seeds(1), ...BROKER });
  await until('broker 2 is unregistered', () => !cluster.node(1).loader.image.brokers.has(2 as NodeId));
  expect(await describeNode(client, 2)).toMatchObject({ state: 'active', roles: ['controller'], replicas: 0 });
});
