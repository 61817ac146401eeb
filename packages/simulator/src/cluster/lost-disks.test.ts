import { sleep } from '@moldau/core';
import { hasOperations } from '@moldau/metadata';
import type { QuorumVote } from '@moldau/raft';
import { QuorumRecovery, recoveryPeers, restoredRows } from '@moldau/server';
import { expect, test } from 'vitest';
import { LOG_DIRECTORY } from '../checks/stored-batches.ts';
import { PEER_PORT } from './node-options.ts';
import { ScriptedNodes, seeds } from './scripted-nodes.ts';

const THREE = ['a', 'b', 'c'];

function listed(name: string, names: readonly string[] = THREE) {
  const voters = names.map((voter, index) => `${index + 1}@${voter}:${PEER_PORT}`);
  return { 'node.id': names.indexOf(name) + 1, 'controller.quorum.voters': voters.join() };
}

function recover(nodes: ScriptedNodes, survivor: string, lost: number[]) {
  return nodes.asClient(survivor, (_, ports) => {
    const addresses = [`${survivor}:${PEER_PORT}`];
    return new QuorumRecovery({ addresses, lost, peers: recoveryPeers(ports), random: ports.random }).execute();
  });
}

test('a running client accepts the metadata of a recovery from a much shorter log', async () => {
  const nodes = new ScriptedNodes();
  for (const name of THREE) nodes.start(name, listed(name));
  await nodes.ready(...THREE);
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: 'orders', replicationFactor: 3 }));
  nodes.machine('a').crash('power');
  await nodes.pass(5000);
  await nodes.asClient('b', ({ admin }) => admin.createTopic({ name: 'forgotten', partitions: 200 }));
  let acknowledged = 0;
  nodes.startClient('application', THREE, async (cluster, { clock, timers }) => {
    const producer = cluster.producer();
    for (;;) {
      await producer.send({ topic: 'orders', value: 'order' });
      acknowledged++;
      await sleep({ clock, timers }, 500);
    }
  });
  await nodes.until('the client writes', () => acknowledged > 0);

  for (const name of ['b', 'c']) nodes.machine(name).crash('power');
  nodes.start('a', listed('a'));
  await nodes.pass(3000);
  const before = acknowledged;
  await recover(nodes, 'a', [2, 3]);
  await nodes.pass(40_000);
  expect(acknowledged).toBeGreaterThan(before);
});

/** Starts a cluster with static voters and a topic, and then stops all its nodes at once. */
async function formerCluster(names: readonly string[]): Promise<ScriptedNodes> {
  const nodes = new ScriptedNodes();
  for (const name of names) nodes.start(name, { ...listed(name, names), 'operations.version.enable': false });
  await nodes.ready(...names);
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: 'orders', replicationFactor: names.length }));
  await nodes.pass(1000);
  for (const name of names) nodes.machine(name).crash('power');
  return nodes;
}

test('a node that joins does not begin a migration while a static voter is down', async () => {
  const nodes = await formerCluster(THREE);
  for (const name of THREE) nodes.start(name, listed(name));
  await nodes.ready(...THREE);
  const { quorum, loader } = nodes.node('a')!;
  const down = quorum.status().leader === 3 ? 'b' : 'c';
  nodes.machine(down).crash('power');
  await nodes.pass(5000);
  nodes.start('d', { 'node.id': 4, ...seeds('a') });
  await nodes.pass(8000);
  expect(hasOperations(loader.image)).toBe(false);
  expect(nodes.logged).toContainEqual(expect.stringContaining(`has not heard from node ${listed(down)['node.id']}`));
  nodes.start(down, listed(down));
  await nodes.until('the voters are recorded', () => loader.image.voters?.length === 3);
});

test('a static voter that dies during the migration is named, and an empty node elsewhere takes its place', async () => {
  const nodes = await formerCluster(THREE);
  for (const name of THREE) nodes.start(name, listed(name));
  await nodes.ready(...THREE);
  const { quorum, loader } = nodes.node('a')!;
  const dead = quorum.status().leader === 3 ? 'b' : 'c';
  const id = listed(dead)['node.id'];
  nodes.start('d', { 'node.id': 4, ...seeds('a') });
  await nodes.until('the level has risen', () => hasOperations(loader.image));
  nodes.machine(dead).crash('power');
  await nodes.pass(10_000);
  const wait = async () => (await nodes.asClient('a', ({ admin }) => admin.describeNodes())).voterChangeWaitsFor;
  expect(await wait()).toMatch(new RegExp(`node ${id} is not fetching .* an empty directory with node.id=${id}`));
  expect(loader.image.voters).toBeUndefined();
  nodes.start('e', { 'node.id': id, ...seeds('a') });
  await nodes.until('the voters are recorded', () => loader.image.voters?.length === 3);
  expect(quorum.voters().voters[id - 1]!.address).toBe(`e:${PEER_PORT}`);
  await nodes.ready('e');
  expect(await wait()).toBe('');
});

test.each(['keeps running', 'restarts'])('an empty voter that %s in a migration keeps its epoch (R3)', async (how) => {
  const nodes = await formerCluster(THREE);
  for (const name of ['a', 'b']) nodes.start(name, listed(name));
  await nodes.ready('a', 'b');
  const resumeFetches = nodes.network.intercept(({ link, method }) => {
    return link.to === 'c' && method.includes('Quorum/Fetch') ? 60_000 : 0;
  });
  const storedEpochs: unknown[] = [];
  nodes.besideNode = (node, { state }) => {
    if (node === nodes.node('c')) storedEpochs.push((state.get('quorum/vote') as QuorumVote | undefined)?.epoch);
  };
  nodes.machine('c').loseDisk();
  nodes.start('c', listed('c'));
  await nodes.pass(2000);
  const { epoch } = nodes.node('c')!.quorum.status();
  expect(epoch).toBeGreaterThan(0);
  nodes.start('d', { 'node.id': 4, ...seeds('a') });
  const { loader } = nodes.node('a')!;
  await nodes.until('the cluster has a quorum id', () => loader.image.quorum !== undefined);
  await nodes.pass(500);
  if (how === 'restarts') {
    nodes.machine('c').crash('power');
    nodes.start('c', listed('c'));
  }
  await nodes.pass(12_000);
  expect(nodes.node('c')!.quorum.own().logEndOffset).toBe(0);
  expect(storedEpochs.slice(1)).toEqual(how === 'restarts' ? [epoch] : []);
  resumeFetches();
  await nodes.until('the voters are recorded', () => loader.image.voters?.length === 3);
  await nodes.ready('c');
});

test('five static voters are five again after a recovery', async () => {
  const five = [...THREE, 'd', 'e'];
  const nodes = await formerCluster(five);
  for (const name of ['a', 'b']) nodes.start(name, listed(name, five));
  await nodes.pass(1000);
  await recover(nodes, 'a', [3, 4, 5]);
  for (const name of ['c', 'd', 'e']) {
    nodes.machine(name).loseDisk();
    nodes.start(name, listed(name, five));
  }
  await nodes.until('five nodes vote', () => nodes.node('a')!.loader.image.voters?.length === 5);
});

test.each([0, 3000])('two empty static voters that start %i ms apart wait for the recovery', async (gapMs) => {
  const nodes = await formerCluster(THREE);
  nodes.start('a', listed('a'));
  for (const name of ['b', 'c']) {
    nodes.machine(name).loseDisk();
    nodes.start(name, listed(name));
    await nodes.pass(gapMs);
  }
  await nodes.pass(12_000);
  await recover(nodes, 'a', [2, 3]);
  const inSync = () => nodes.node('a')?.loader.image.topicNamed('orders')?.partitions[0]?.isr.length;
  await nodes.until('all replicas are in sync', () => inSync() === 3);
  expect(nodes.logged).toContainEqual(expect.stringContaining('a majority of its voters has no metadata'));
});

test('a voter that has lost its metadata log does not start, even without the controller role', async () => {
  const nodes = new ScriptedNodes();
  for (const name of THREE) nodes.start(name, { 'node.id': THREE.indexOf(name) + 1, ...seeds(...THREE) });
  nodes.start('d', { 'node.id': 4, 'process.roles': 'broker', ...seeds('a') });
  await nodes.ready(...THREE, 'd');
  await nodes.pass(1000);
  for (const [name, id] of Object.entries({ c: 3, d: 4 })) {
    nodes.machine(name).crash('power');
    nodes.machine(name).disk.tree.lose(`${LOG_DIRECTORY}/__cluster_metadata-0`);
    nodes.start(name, { 'node.id': id, 'process.roles': 'broker', ...seeds('a') });
  }
  await nodes.pass(1000);
  await nodes.ready('d');
  expect(nodes.node('c')?.identity).toBeUndefined();
  expect(nodes.logged).toContainEqual(expect.stringMatching(/^c: .*__cluster_metadata-0 cannot be used/));
});

test('a cluster whose third founder starts late rises to level 1, with a balancer that evens out', async () => {
  const nodes = new ScriptedNodes();
  for (const name of ['a', 'b']) nodes.start(name, listed(name));
  await nodes.ready('a', 'b');
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: 'orders', replicationFactor: 2 }));
  await nodes.pass(6000);
  const { image } = nodes.node('a')!.loader;
  expect(hasOperations(image)).toBe(false);
  const loggedWhileWaiting = [...nodes.logged];
  nodes.start('c', listed('c'));
  await nodes.ready('c');
  await nodes.pass(6000);
  expect(hasOperations(image)).toBe(true);
  expect(image.voters).toHaveLength(3);
  expect((await nodes.asClient('a', ({ admin }) => admin.describeBalancer())).mode).toBe('full');
  expect(loggedWhileWaiting).toContainEqual(expect.stringMatching(/neither heals .* has not heard from node 3/));
});

test('an upgraded cluster stays at level 0 when all its voters run', async () => {
  const nodes = await formerCluster(THREE);
  for (const name of THREE) nodes.start(name, listed(name));
  await nodes.ready(...THREE);
  await nodes.pass(2000);
  expect(hasOperations(nodes.node('a')!.loader.image)).toBe(false);
});

test('a marked copy of a single node says that it waits for a recovery, at each start', async () => {
  const nodes = new ScriptedNodes();
  nodes.start('a');
  await nodes.ready('a');
  await nodes.pass(500);
  nodes.machine('a').crash('process');
  await nodes.onMachine(
    'a',
    ({ state, random }) => new Promise((done) => state.write(restoredRows(state, random), done)),
  );
  for (const starts of [1, 2]) {
    nodes.start('a');
    await nodes.pass(500);
    expect(nodes.logged.filter((line) => line.includes('run moldau quorum recover'))).toHaveLength(starts);
    nodes.machine('a').crash('process');
  }
});
