// Rolls real nodes that run in this process. They share a host.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const BROKER = { 'process.roles': 'broker' };

let cluster: NodeCluster;
let client: Cluster;

const describeNode = async (id: number) => (await client.admin.describeNodes()).nodes.find((node) => node.id === id)!;
const roll = (...words: string[]) => {
  vi.stubEnv('XDG_STATE_HOME', cluster.directory);
  return moldau(['node', 'roll', ...words, '--bootstrap', cluster.address(1)]);
};

/** Broker 4 is lost, and has no replicas. */
beforeAll(async () => {
  cluster = await NodeCluster.create();
  await cluster.start(1);
  await Promise.all([2, 3, 4].map((id) => cluster.start(id, { ...cluster.seeds(1), ...BROKER })));
  await cluster.ready(1, 2, 3, 4);
  client = await cluster.client([1]);
  await cluster.kill(4);
  await client.admin.alterConfigs({ type: 'broker', name: '' }, { set: { 'balancer.node.lost.ms': '4000' } });
  await until('broker 4 is lost', async () => (await describeNode(4)).isLost);
});

afterAll(() => cluster[Symbol.asyncDispose]());

test('a roll skips a lost broker without replicas', async () => {
  const file = join(cluster.directory, 'first');
  const { stderr } = await roll('--exec', `echo {id} > ${file}; false`);
  expect([readFileSync(file, 'utf8'), stderr]).toEqual(['2\n', expect.stringMatching(/skipping node 4/)]);
});

test('a command for a whole host runs once for all its nodes', async () => {
  const [runs, done] = [join(cluster.directory, 'runs'), join(cluster.directory, 'done')];
  const exec = `echo {host} >> ${runs}; while [ -e ${runs} -a ! -e ${done} ]; do sleep 0.1; done`;
  const rolling = roll('2', '3', '--exec', exec, '--timeout', '60s', '--json');
  await until('the command runs', () => existsSync(runs));
  await Promise.all(
    [2, 3].map((id) => cluster.stop(id).then(() => cluster.start(id, { ...cluster.seeds(1), ...BROKER }))),
  );
  writeFileSync(done, '');
  expect(JSON.parse((await rolling).stdout).restarted).toMatchObject([{ id: 2 }, { id: 3 }]);
  expect([readFileSync(runs, 'utf8'), (await describeNode(1)).maintenance]).toEqual(['127.0.0.1\n', undefined]);
});

/** Rolls node 2, which returns as `start` has it. */
async function rollWith(start: () => Promise<unknown>, ...words: string[]) {
  const [runs, done] = [join(cluster.directory, 'began'), join(cluster.directory, 'ended')];
  for (const file of [runs, done]) rmSync(file, { force: true });
  const exec = `echo {id} > ${runs}; while [ -e ${runs} -a ! -e ${done} ]; do sleep 0.1; done`;
  const rolling = roll('2', '--exec', exec, '--timeout', '10s', ...words);
  await until('the command runs', () => existsSync(runs));
  await cluster.stop(2);
  await start();
  writeFileSync(done, '');
  return rolling;
}

const startWith = (...names: string[]) => {
  const dirs = ['2', ...names].map((name) => join(cluster.directory, name)).join();
  return cluster.startReady([2], { ...cluster.seeds(1), ...BROKER, 'log.dirs': dirs });
};

async function fillSecondDirectory(name: string): Promise<void> {
  await cluster.stop(2);
  await startWith(name);
  await client.admin.createTopic({ name, assignment: [[2], [2], [2], [2]] });
  await client.producer().sendMany([0, 1, 2, 3].map((partition) => ({ topic: name, partition, value: 'a' })));
}

test('a roll fails for as long as a partition lacks the leader that it had before the roll', async () => {
  await fillSecondDirectory('emptied');
  const startEmptied = () => {
    rmSync(join(cluster.directory, 'emptied'), { recursive: true });
    mkdirSync(join(cluster.directory, 'emptied'));
    return startWith('emptied');
  };
  const failure = { code: 1, stderr: expect.stringContaining('without a leader') };
  expect(await rollWith(startEmptied)).toMatchObject(failure);
  expect(await rollWith(() => startWith('emptied'))).toMatchObject(failure);
  expect(await rollWith(() => startWith('emptied'), '--from-start')).toMatchObject({ code: 0 });
  await client.admin.deleteTopics(['emptied']);
});

test('a roll fails when a node returns without one of its log directories', async () => {
  await fillSecondDirectory('dropped');
  const stderr = expect.stringContaining('in an offline log directory');
  expect(await rollWith(() => startWith())).toMatchObject({ code: 1, stderr });
  await client.admin.deleteTopics(['dropped']);
});

test('a command for a whole host does not run while another node there must not stop', async () => {
  await client.admin.createTopic({ name: 'web', assignment: [[2, 3]] });
  await client.admin.requestMaintenance(2);
  const file = join(cluster.directory, 'unsafe');
  const { code, stderr } = await roll('4', '--exec', `echo {host} > ${file}`, '--timeout', '1s');
  expect([code, existsSync(file)]).toEqual([1, false]);
  expect(stderr).toMatch(/node 3, which is on the same host, must wait: web-0.*\{id\}/);
  expect((await describeNode(3)).maintenance).toBeUndefined();
});
