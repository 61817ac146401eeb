import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect } from '@moldau/client';
import { expect, test } from 'vitest';
import { serverProgram } from '../../packages/cli/src/cluster/server-program.ts';
import { makeAuthority } from '../kit/certificates.ts';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { until } from '../kit/until.ts';

const today = fileURLToPath(serverProgram());

/** Three voters, each a process of either version. Node 2 is no broker, so only its fetches tell its version. */
async function threeNodes(cluster: ProcessCluster) {
  const nodes = await cluster.voters({ 'process.roles': 'broker,controller', 'min.insync.replicas': 1 });
  nodes[1].configure({ 'process.roles': 'controller' });
  return nodes;
}

test('the former version takes part until the first user, and is refused after it', async () => {
  await using cluster = new ProcessCluster();
  const { directory } = cluster;
  const former = unpackFormerVersion(join(directory, 'sources'), 4);
  const [one, two, three] = await threeNodes(cluster);
  const others = [one, two].map((node) => node.launch({ program: today }));
  three.launch({ program: former });
  await using client = await connect({ bootstrap: one.client, timeoutMs: 50_000 });
  const { admin } = client;
  const isActive = async () => (await admin.metadata()).brokers.some(({ id, state }) => id === 3 && state === 'active');
  await until('node 3 takes part', isActive);
  await admin.createTopic({ name: 'web', assignment: [[3, 1]] });

  const refusal = { error: 'UNSUPPORTED_VERSION', message: expect.stringContaining('an earlier version on node 3') };
  await expect(admin.setUser('alice', 'secret')).rejects.toMatchObject(refusal);
  await expect(admin.alterQuotas({ user: 'alice' }, { set: { producer_byte_rate: 1 } })).rejects.toMatchObject(refusal);
  await client.producer().send({ topic: 'web', value: 'beside the former version' });
  expect(await (await fetch(`http://${three.http}/metrics`)).text()).toContain('moldau_requests');
  expect(three.isRunning).toBe(true);

  await three.end('SIGTERM');
  cpSync(three.dir, join(directory, 'before-upgrade'), { recursive: true });
  three.launch({ program: today });
  await until('the first user is accepted', () => admin.setUser('alice', 'secret').then(() => true));
  await until('node 3 takes part again', isActive);
  await three.end('SIGTERM');

  expect(await three.launch({ program: former }).exited()).toEqual([1, null]);
  expect(three.output).toContain('node 3 with users, ACLs or quotas, which need a later version of Moldau');

  three.launch({ program: former, settings: { 'log.dirs': join(directory, 'before-upgrade') } });
  await three.logged('the version of broker 3 cannot read the users');
  await admin.setUser('bob', 'secret');
  await client.producer().send({ topic: 'web', value: 'without it' });
  expect(others.map(({ output }) => output).join()).toContain('node 3 gets no metadata');
  expect(cluster.nodes.map(({ isRunning }) => isRunning)).toEqual([true, true, true]);
});

test('the former version votes, leads and copies while the others change over to TLS, until the last step', async () => {
  await using cluster = new ProcessCluster();
  const { directory } = cluster;
  const former = unpackFormerVersion(join(directory, 'sources'), 4);
  const authority = makeAuthority(directory);
  const [one, two, three] = await threeNodes(cluster);
  const proving = (isMigrating: boolean) => ({
    program: today,
    settings: {
      'security.inter.broker.protocol': 'SSL',
      'ssl.keystore.location': authority.issue({ name: 'node' }).keystore,
      'ssl.truststore.location': authority.file,
      'peer.security.migration': isMigrating,
    },
  });
  const nodes = [one.launch(proving(true)), two.launch(proving(true)), three.launch({ program: former })];
  const close = async (node: NodeProcess) => {
    await node.end('SIGTERM');
    await node.launch(proving(false)).logged(node === two ? 'listening' : 'taking part');
  };
  for (const broker of [one, three]) await broker.logged('taking part');
  await using client = await connect({ bootstrap: one.client, timeoutMs: 50_000 });
  const topics: string[] = [];
  /** Each broker leads a partition, and the other has to copy it. */
  const write = async (topic: string) => {
    const assignment = [
      [1, 3],
      [3, 1],
    ];
    await client.admin.createTopic({ name: topic, assignment, configs: { 'min.insync.replicas': '2' } });
    await client.producer().sendMany([0, 1].map((partition) => ({ topic, partition, value: topic })));
    topics.push(topic);
  };
  await write('beside');
  await two.end('SIGTERM');
  await write('by-its-vote');

  await close(two);
  await close(one);
  await until('it is refused', () => nodes.some(({ output }) => output.includes('does not prove itself by TLS')));
  await close(three);
  await write('after');
  const consumer = client.consumer({ topics, from: 'beginning' });
  const values: string[] = [];
  await until('all is read', async () => {
    values.push(...(await consumer.poll({ timeoutMs: 1000 })).map(({ value }) => String(value)));
    return values.length >= 2 * topics.length;
  });
  expect(values.sort()).toEqual([...topics, ...topics].sort());
});
