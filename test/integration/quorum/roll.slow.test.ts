// Rolls real nodes that run in this process. They share a host.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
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

test('a roll fails when a node returns without one of its log directories', async () => {
  const [dropped, runs, done] = ['dropped', 'began', 'ended'].map((name) => join(cluster.directory, name));
  const start = (dirs: string) => cluster.startReady([2], { ...cluster.seeds(1), ...BROKER, 'log.dirs': dirs });
  const home = join(cluster.directory, '2');
  await cluster.stop(2);
  await start(`${home},${dropped}`);
  await client.admin.createTopic({ name: 'single', assignment: [[2], [2], [2], [2]] });
  await client.producer().sendMany([0, 1, 2, 3].map((partition) => ({ topic: 'single', partition, value: 'a' })));
  const exec = `echo {id} > ${runs}; while [ -e ${runs} -a ! -e ${done} ]; do sleep 0.1; done`;
  const rolling = roll('2', '--exec', exec, '--timeout', '10s');
  await until('the command runs', () => existsSync(runs!));
  await cluster.stop(2);
  await start(home);
  writeFileSync(done!, '');
  expect(await rolling).toMatchObject({ code: 1, stderr: expect.stringContaining('in an offline log directory') });
  await client.admin.deleteTopics(['single']);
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
