import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { QuorumRecovery, recoveryPeers } from '@moldau/server';
import { expect, test } from 'vitest';
import { openAsNode } from '../../../packages/cli/src/client/as-node.ts';
import { unpackFormerVersion } from '../../kit/clusters/former-version.ts';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const BEGAN = Date.now();

const recover = (node: NodeProcess, ...words: string[]) => moldau(['quorum', 'recover', node.file, ...words]);
const rejection = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) });
const values = async (client: Cluster) => (await readAll(client, 'orders')).map(({ value }) => String(value));

async function write(client: Cluster, ...texts: string[]): Promise<void> {
  await using producer = client.producer();
  for (const value of texts) await producer.send({ topic: 'orders', value });
}

/** Freezes the survivors as the command does, and then dies. */
async function freezeOnly(node: NodeProcess, lost: number[]): Promise<void> {
  using access = await openAsNode(node.file);
  const peers = { ...recoveryPeers(access), preview: () => Promise.reject(new Error('interrupted')) };
  const recovery = new QuorumRecovery({ addresses: access.knownAddresses, lost, peers, random: access.random });
  await expect(recovery.execute()).rejects.toThrow('interrupted');
}

test('a cluster with static voters is frozen, thawed and recovered', async () => {
  await using nodes = new ProcessCluster();
  const former = unpackFormerVersion(join(nodes.directory, 'former'), 6);
  const [one, two, three] = await nodes.voters({ 'operations.version.enable': false });
  await startReady(one, two, three);
  const client = await nodes.connect([one]);
  await client.admin.createTopic({ name: 'orders', replicationFactor: 3, configs: { 'min.insync.replicas': '1' } });
  await write(client, 'a', 'b');
  expect(await recover(one, '--lost', '2,3', '--execute')).toMatchObject(rejection('has a leader'));
  await Promise.all([two.end(), three.end()]);
  await until('the setting is named', async () =>
    (await recover(one, '--lost', '2,3')).stderr.includes('operations.version.enable'),
  );

  await one.end('SIGINT');
  one.configure({ 'operations.version.enable': true });
  await one.start();
  expect(await recover(one, '--lost', '2')).toMatchObject(rejection('--lost 2,3'));
  expect(await recover(one, '--lost', '2,3,7')).toMatchObject(rejection('--lost names node 7'));
  expect(await recover(one, '--lost', 'two')).toMatchObject({ code: 64 });
  await freezeOnly(one, [2, 3]);
  expect((await moldau(['doctor', '--as-node', one.file])).stdout).toContain('node 1: this node is frozen');
  await one.end('SIGINT');
  await one.start({ program: former });
  expect([one.isRunning, one.log.includes('need a later version of Moldau')]).toEqual([false, true]);

  await one.start();
  expect(await recover(one, '--cancel')).toMatchObject({ code: 0 });
  await until('the node is thawed', async () => (await recover(one, '--cancel')).stderr.includes('nothing to cancel'));
  await one.end('SIGINT');
  await one.start({ program: former });
  expect(one.isRunning).toBe(true);
  await one.end('SIGINT');

  await one.start();
  await freezeOnly(one, [2, 3]);
  await one.end();
  await one.start();
  const { code, stdout } = await recover(one, '--lost', '3,2', '--execute', '--json');
  expect([code, JSON.parse(stdout)]).toMatchObject([0, { chosen: 1, topics: [{ name: 'orders', suspect: [0] }] }]);
  await one.ready();
  await write(client, 'c');
  expect(await values(client)).toEqual(['a', 'b', 'c']);
  expect(await client.admin.describeFeatures()).toMatchObject({ 'operations.version': 1 });

  // The lost nodes form the former cluster again, under the former version.
  for (const node of [two, three]) await node.start();
  for (const node of [two, three]) await node.ready();
  expect((await moldau(['doctor', '--bootstrap', one.client])).stdout).toContain('has 2 histories');
  expect((await client.admin.describeQuorum()).voters.map(({ id }) => id)).toEqual([1]);
  await write(client, 'd');
  expect(await values(client)).toEqual(['a', 'b', 'c', 'd']);

  // Only the former history is left to respond, and the client does not take it for its cluster.
  await one.end();
  await expect(client.admin.createTopic({ name: 'lost' }, { timeoutMs: 3000 })).rejects.toThrow();
  const { topics } = await (await nodes.connect([two])).admin.metadata();
  expect(topics.map(({ name }) => name)).not.toContain('lost');
});

test('a broker with the newest log carries the quorum until a controller takes over', async () => {
  await using nodes = new ProcessCluster();
  const controller = await nodes.add(1, { 'process.roles': 'controller' });
  const seeds = { 'controller.quorum.voters': `1@${controller.peer}` };
  controller.configure(seeds);
  const brokers = [await nodes.add(2, seeds), await nodes.add(3, seeds)] as const;
  for (const broker of brokers) broker.configure({ 'process.roles': 'broker' });
  await startReady(controller, ...brokers);
  const client = await nodes.connect(brokers);
  await client.admin.createTopic({ name: 'orders', replicationFactor: 2 });
  await write(client, 'a');
  await client.admin.alterConfigs({ type: 'broker', name: '1' }, { set: { 'log.level': 'debug' } });
  await until('the controller has its own level', () => controller.log.includes('the log level is now debug'));
  await controller.end();
  await until('the preview succeeds', async () => (await recover(brokers[0], '--lost', '1')).code === 0);
  const { code, stdout } = await recover(brokers[1], '--lost', '1', '--execute');
  expect([code, stdout]).toEqual([0, expect.stringContaining('partitions that keep all replicas: 1')]);
  await write(client, 'b');
  const metrics = await (await fetch(`http://${brokers[0].http}/metrics`)).text();
  const [, seconds] = /^moldau_quorum_recovery_timestamp_seconds\S* (\S+)$/m.exec(metrics)!;
  expect(Number(seconds) * 1000).toBeGreaterThan(BEGAN);

  rmSync(controller.dir, { recursive: true });
  // Its voter list names only itself, so without the printed address it would found a second cluster.
  expect(stdout).toMatch(/start empty nodes .*--join \S+\d/s);
  await controller.start({ args: /--join \S+\d/.exec(stdout)![0].split(' ') });
  await controller.ready();
  const voters = async () => String((await client.admin.describeQuorum()).voters.map(({ id }) => id));
  await until('the controller is the only voter', async () => (await voters()) === '1');
  expect(await values(client)).toEqual(['a', 'b']);
});

test('one restored node rejoins under a new key', async () => {
  await using nodes = new ProcessCluster();
  const all = await nodes.voters({});
  const [one, , three] = all;
  const mark = () => moldau(['storage', 'mark-restored', three.file, '--json']);
  expect(await mark()).toMatchObject(rejection('holds no data'));
  await startReady(...all);
  const client = await nodes.connect([one]);
  await client.admin.createTopic({ name: 'orders', replicationFactor: 3 });
  await write(client, 'a');
  expect((await mark()).code).toBe(2);
  await three.end('SIGINT');
  cpSync(three.dir, `${three.dir}.backup`, { recursive: true });
  await startReady(three);
  await write(client, 'b');
  await three.end();
  rmSync(three.dir, { recursive: true });
  cpSync(`${three.dir}.backup`, three.dir, { recursive: true });
  const { directoryId } = JSON.parse((await mark()).stdout);
  await startReady(three);
  await until('it votes under its new key, and is in sync', async () => {
    const [{ voters }, { topics }] = await Promise.all([client.admin.describeQuorum(), client.admin.metadata()]);
    return voters.some((voter) => voter.directoryId === directoryId) && topics[0]!.partitions[0]!.isr.length === 3;
  });
  expect(await values(client)).toEqual(['a', 'b']);
});

const SASL = {
  'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,PEER:SASL_PLAINTEXT',
  'listener.name.peer.scram-sha-512.sasl.jaas.config':
    'org.apache.kafka.common.security.scram.ScramLoginModule required username=node password=secret;',
};

test('with SASL between nodes, only their credentials can recover the quorum', async () => {
  await using nodes = new ProcessCluster();
  const [one, two, three] = await nodes.voters(SASL);
  await startReady(one, two, three);
  const client = await nodes.connect([one]);
  await client.admin.createTopic({ name: 'orders', replicationFactor: 3, configs: { 'min.insync.replicas': '1' } });
  await write(client, 'a');
  await Promise.all([two.end(), three.end()]);
  await until('the preview succeeds', async () => (await recover(one, '--lost', '2,3')).code === 0);
  const wrong = join(nodes.directory, 'wrong.properties');
  writeFileSync(wrong, readFileSync(one.file, 'utf8').replace('password=secret', 'password=wrong'));
  expect((await moldau(['quorum', 'recover', wrong, '--lost', '2,3', '--execute'])).code).not.toBe(0);
  await until('the node logs the rejection', () => one.log.includes('failed SASL authentication'));
  expect(await recover(one, '--lost', '2,3', '--execute')).toMatchObject({ code: 0 });
  await one.ready();
  await write(client, 'b');
  expect(await values(client)).toEqual(['a', 'b']);
});

test('a single node with SASL is restored from a backup, and a running transactional producer continues', async () => {
  await using nodes = new ProcessCluster();
  const node = await nodes.add(1, SASL);
  await startReady(node);
  const client = await nodes.connect([node]);
  await client.admin.createTopic({ name: 'orders', replicationFactor: 1 });
  await using producer = client.producer({ transactionalId: 'billing' });
  const commit = (value: string) => producer.transaction((transaction) => transaction.send({ topic: 'orders', value }));
  await commit('a');
  await node.end('SIGINT');
  expect(await moldau(['storage', 'mark-restored', node.file])).toMatchObject({ code: 0 });
  await node.start();
  expect(await recover(node, '--execute')).toMatchObject({ code: 0 });
  await node.ready();
  for (const value of ['b', 'c']) await commit(value);
  expect(await values(client)).toEqual(['a', 'b', 'c']);
  const [described] = await client.admin.describeTransactions(['billing']);
  expect(described!.producerId).toBeGreaterThan(2e13); // A cluster's first ids are lower.
});
