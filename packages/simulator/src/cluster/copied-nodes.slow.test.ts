import { sleep } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { drillRows, QuorumRecovery, recoveryPeers, restoredRows, surveyNodes } from '@moldau/server';
import { expect, test, vi } from 'vitest';
import { LOG_DIRECTORY } from '../checks/stored-batches.ts';
import { PEER_PORT } from './node-options.ts';
import { ScriptedNodes, seeds } from './scripted-nodes.ts';

const ORIGINALS = ['a', 'b', 'c'];
const COPIES = ['x', 'y', 'z'];

const STATIC = { 'operations.version.enable': false };

function listed(name: string, names: readonly string[] = ORIGINALS) {
  const voters = names.map((voter, index) => `${index + 1}@${voter}:${PEER_PORT}`);
  return { 'node.id': names.indexOf(name) + 1, 'controller.quorum.voters': voters.join() };
}

/** A running cluster under load, and a cold copy of it on the machines COPIES. */
async function copiedCluster(settings = {}): Promise<{ nodes: ScriptedNodes; slowestSendMs: () => number }> {
  const nodes = new ScriptedNodes();
  for (const name of ORIGINALS) nodes.start(name, { ...listed(name), ...settings });
  await nodes.ready(...ORIGINALS);
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: 'orders', partitions: 3, replicationFactor: 1 }));
  await nodes.pass(500);
  for (const name of ORIGINALS) nodes.machine(name).crash('process');
  for (const [index, name] of ORIGINALS.entries()) nodes.copyDisk(name, COPIES[index]!);
  for (const name of ORIGINALS) nodes.start(name, { ...listed(name), ...settings });
  await nodes.ready(...ORIGINALS);
  await nodes.pass(1000);
  let slowestMs = 0;
  nodes.startClient('application', ORIGINALS, async (cluster, { clock, timers }) => {
    const producer = cluster.producer();
    for (let sent = 0; ; sent++) {
      const [sentAt, before] = [clock.now(), slowestMs];
      slowestMs = Number.POSITIVE_INFINITY;
      await producer.send({ topic: 'orders', partition: sent % 3, value: 'order' });
      slowestMs = Math.max(before, clock.now() - sentAt);
      await sleep({ clock, timers }, 200);
    }
  });
  for (const name of COPIES) nodes.mayHalt.add(name);
  return { nodes, slowestSendMs: () => slowestMs };
}

/** Changes with every election, broker registration and change of the voters. */
function controlState(nodes: ScriptedNodes) {
  return ORIGINALS.map((name) => {
    const { quorum, loader } = nodes.node(name)!;
    const { brokers, voters } = loader.image;
    const partitions = [...loader.image.topicNamed('orders')!.partitions];
    return { epoch: quorum.status().epoch, brokers: [...brokers.values()], voters, partitions };
  });
}

async function expectNoHarm(startCopies: (nodes: ScriptedNodes) => unknown, settings = {}): Promise<ScriptedNodes> {
  const { nodes, slowestSendMs } = await copiedCluster(settings);
  await nodes.pass(1000);
  const before = controlState(nodes);
  await startCopies(nodes);
  await nodes.pass(6000);
  expect(controlState(nodes)).toEqual(before);
  await nodes.until('no send is in flight', () => Number.isFinite(slowestSendMs()));
  expect(slowestSendMs()).toBeLessThan(500);
  return nodes;
}

test('copies do not start while their originals run', async () => {
  const nodes = await expectNoHarm((nodes) => {
    for (const name of COPIES) nodes.start(name, listed(name, COPIES));
  });
  expect(COPIES.filter((name) => nodes.machine(name).incarnation)).toEqual([]);
  expect(nodes.logged).toContainEqual(expect.stringMatching(/^y: .* is a copy of node 2, which runs at b:.*--drill/));
});

function mark(nodes: ScriptedNodes, name: string, rows: typeof drillRows): Promise<unknown> {
  return nodes.onMachine(name, ({ state, random }) => new Promise((done) => state.write(rows(state, random), done)));
}

test('neither does a marked copy, nor one whose version stored no address', async () => {
  const { nodes } = await copiedCluster();
  await mark(nodes, 'x', restoredRows);
  await mark(nodes, 'y', () => [['node/peer-address', undefined]]);
  for (const name of ['x', 'y']) nodes.start(name, listed(name, COPIES));
  await nodes.until('both have failed', () => nodes.logged.filter((line) => line.includes('is a copy')).length === 2);
});

test('a drill never dials the original, also when it restarts, loses a node or gains an empty one', async () => {
  await expectNoHarm(async (nodes) => {
    const links = vi.spyOn(nodes.network, 'link');
    for (const name of ['x', 'y']) await mark(nodes, name, drillRows);
    nodes.start('y', listed('y', ['a', 'y', 'z']));
    await nodes.until('it fails to start', () =>
      nodes.logged.some((line) => line.includes(`a:${PEER_PORT} of the original`)),
    );
    for (const name of ['x', 'y']) nodes.start(name, listed(name, COPIES));
    await nodes.pass(1000);
    await nodes.onMachine('operator', async (ports) => {
      const addresses = [`x:${PEER_PORT}`, `y:${PEER_PORT}`];
      await surveyNodes(ports, { addresses, forBundle: false });
      await new QuorumRecovery({ addresses, lost: [3], peers: recoveryPeers(ports), random: ports.random }).execute();
    });
    await nodes.ready('x', 'y');
    nodes.start('empty', { 'node.id': 3, ...seeds('x') });
    await nodes.until('three nodes vote', () => nodes.node('x')!.loader.image.voters!.length === 3);
    for (const name of ['x', 'y', 'empty']) nodes.machine(name).crash('power');
    nodes.start('empty', { 'node.id': 3, ...seeds('x') });
    nodes.start('y', listed('y', COPIES));
    await nodes.ready('y', 'empty');
    const ofDrill = links.mock.calls.filter(([from]) => [...COPIES, 'empty', 'operator'].includes(from));
    expect(ofDrill).toContainEqual(['y', 'empty']);
    expect(ofDrill.filter(([, to]) => ORIGINALS.includes(to))).toEqual([]);
    links.mockRestore();
  });
});

test('copies that reach their originals only after their start are rejected', async () => {
  await expectNoHarm(async (nodes) => {
    for (const copy of COPIES) for (const other of [...ORIGINALS, ...COPIES]) nodes.network.cut(copy, other);
    for (const name of COPIES) nodes.start(name, listed(name, COPIES));
    await nodes.until('the copies run', () => COPIES.every((name) => nodes.node(name)));
    nodes.network.heal();
  });
});

test.each([0, 1, 2])(
  'the clone of machine %i, which advertises the same address, is rejected and halts',
  async (at) => {
    const [original, copy] = [ORIGINALS[at]!, COPIES[at]!];
    const nodes = await expectNoHarm((nodes) => nodes.start(copy, listed(original), original));
    expect(nodes.logged).toContainEqual(expect.stringMatching(`^${copy}: halted: another process runs as node`));
  },
);

test.each(['its own', 'the same'])('static voters reject clones that advertise %s address', async (which) => {
  const nodes = await expectNoHarm(async (nodes) => {
    for (const [at, copy] of COPIES.entries()) {
      const original = ORIGINALS[at]!;
      for (const other of [...ORIGINALS, ...COPIES]) nodes.network.cut(copy, other);
      nodes.start(copy, { ...listed(original), ...STATIC }, which === 'the same' ? original : copy);
    }
    await nodes.until('the clones run', () => COPIES.every((name) => nodes.node(name)));
    nodes.network.heal();
  }, STATIC);
  for (const copy of COPIES)
    expect(nodes.logged).toContainEqual(expect.stringMatching(`^${copy}: halted: another process runs as node`));
});

test.each([
  ['process', 'b', 1000],
  ['process', 'moved', 1000],
  ['power', 'b', 4000],
  ['power', 'moved', 4000],
] as const)('after a %s failure, a static voter that restarts as %s returns within %i ms', async (how, host, ms) => {
  const { nodes } = await copiedCluster(STATIC);
  const name = nodes.node('a')!.quorum.status().leader === 2 ? 'c' : 'b';
  nodes.machine(name).crash(how);
  const crashedAt = nodes.scheduler.now;
  const machine = host === 'b' ? name : host;
  if (machine !== name) nodes.copyDisk(name, machine);
  nodes.start(machine, { ...listed(name), ...STATIC });
  await nodes.ready(machine);
  expect(nodes.scheduler.now - crashedAt).toBeLessThan(ms);
});

test.each([
  ['process', 'b', 1000],
  ['process', 'moved', 1000],
  ['power', 'b', 4000],
  ['power', 'moved', 4000],
] as const)('after a %s failure, a node that restarts at once as %s returns within %i ms', async (how, host, ms) => {
  const { nodes } = await copiedCluster();
  nodes.machine('b').crash(how);
  const crashedAt = nodes.scheduler.now;
  if (host !== 'b') nodes.copyDisk('b', host);
  nodes.start(host, listed('b'));
  await nodes.ready(host);
  expect(nodes.scheduler.now - crashedAt).toBeLessThan(ms);
  const recorded = () => nodes.node('a')!.loader.image.voters![1]!.address;
  await nodes.until('the voter has its address', () => recorded() === `${host}:${PEER_PORT}`);
});

test('a single node that was killed does not wait for its own session at a new address', async () => {
  const nodes = new ScriptedNodes();
  nodes.start('a');
  await nodes.ready('a');
  nodes.machine('a').crash('process');
  nodes.copyDisk('a', 'moved');
  const startedAt = nodes.scheduler.now;
  nodes.start('moved');
  await nodes.ready('moved');
  expect(nodes.scheduler.now - startedAt).toBeLessThan(1000);
});

/** Node 1 is the only voter, and listens on `host`. */
function besideOnlyVoter(id: number, host = 'a') {
  const roles = id === 1 ? 'broker,controller' : 'broker';
  return { 'node.id': id, 'process.roles': roles, 'controller.quorum.voters': `1@${host}:${PEER_PORT}` };
}

async function clusterWithOneVoter(ofVoter = {}, ofBrokers = ofVoter): Promise<ScriptedNodes> {
  const nodes = new ScriptedNodes();
  for (const [index, name] of ORIGINALS.entries())
    nodes.start(name, { ...besideOnlyVoter(index + 1), ...(index === 0 ? ofVoter : ofBrokers) });
  await nodes.ready(...ORIGINALS);
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: 'orders', partitions: 3, replicationFactor: 3 }));
  await nodes.pass(1000);
  return nodes;
}

test.each([
  ['its own address', 'x', {}, 'running'],
  ['the same address', 'a', {}, 'running'],
  ['its own address, as a static voter', 'x', STATIC, 'running'],
  ['its own address, and leads the same epoch,', 'x', {}, 'stopped'],
])(
  'a clone of the only voter that advertises %s reaches no partition of the cluster',
  async (_, host, mode, copied) => {
    const nodes = await clusterWithOneVoter(mode);
    if (copied === 'stopped') nodes.machine('a').crash('process');
    nodes.copyDisk('a', 'x');
    if (copied === 'stopped') {
      nodes.start('a', besideOnlyVoter(1));
      await nodes.ready(...ORIGINALS);
      const partitions = () => controlState(nodes).flatMap(({ partitions }) => partitions);
      await nodes.until('the preferred replicas lead', () =>
        partitions().every((one) => one.leader === one.replicas[0]),
      );
      await nodes.pass(5000);
    }
    const before = controlState(nodes);
    const sent = new Set<string>();
    nodes.network.intercept(({ incarnation, method }) => {
      if (incarnation.name === 'x') sent.add(method);
      return 0;
    });
    nodes.mayHalt.add('x');
    for (const name of ORIGINALS) nodes.network.cut('x', name);
    nodes.start('x', { ...mode, ...besideOnlyVoter(1, host) }, host);
    await nodes.until('the clone leads', () => nodes.node('x')?.quorum.status().leader === 1);
    nodes.network.heal();
    await nodes.pass(15_000);
    expect(controlState(nodes)).toEqual(before);
    expect(sent).not.toContain(methods.Replication.Fetch.path);
    if (mode !== STATIC) expect(nodes.logged).toContainEqual(expect.stringMatching('^x: halted: another process runs'));
  },
);

test('the only voter moves from a silent machine, although the brokers wait long for that one', async () => {
  const nodes = await clusterWithOneVoter({}, { 'controller.quorum.fetch.timeout.ms': 30_000 });
  for (const name of ['b', 'c', 'x']) nodes.network.cut('a', name);
  nodes.copyDisk('a', 'x');
  nodes.start('x', besideOnlyVoter(1, 'x'));
  const recorded = () => nodes.node('b')!.loader.image.voters![0]!.address;
  await nodes.until('the brokers follow it', () => recorded() === `x:${PEER_PORT}`);
});

test('the only voter halts when it finds that the brokers follow its clone', async () => {
  const nodes = await clusterWithOneVoter();
  await nodes.pass(10_000);
  for (const name of ['b', 'c', 'x']) nodes.network.cut('a', name);
  nodes.copyDisk('a', 'x');
  nodes.mayHalt.add('a');
  nodes.start('x', besideOnlyVoter(1, 'x'));
  await nodes.until('the brokers follow the clone', () => nodes.node('b')!.quorum.status().epoch > 1);
  await nodes.pass(2000);
  nodes.network.heal();
  await nodes.pass(15_000);
  expect(nodes.logged).toContainEqual(expect.stringMatching('^a: halted: another process runs.*newer records'));
  expect(nodes.node('x')!.quorum.status().leader).toBe(1);
});

/** Starts a node whose directory has met a duplicate, and expects the start to fail. */
async function expectRejectedStart(nodes: ScriptedNodes, name: string, start: () => void): Promise<void> {
  start();
  await nodes.until('the process has ended', () => nodes.machine(name).incarnation === undefined);
  expect(nodes.logged.at(-1)).toMatch(
    /was stopped because another process ran as node 2.*stop the other process, and run: moldau node mark-restored/s,
  );
}

test.each(['b', 'y'])('a rejected copy at host %s does not start when its original is down', async (host) => {
  const { nodes } = await copiedCluster();
  const restart = () => nodes.start('y', listed('b'), host);
  restart();
  await nodes.until('the copy has ended', () => nodes.machine('y').incarnation === undefined);
  nodes.machine('b').crash('process');
  await expectRejectedStart(nodes, 'y', restart);
});

test('a displaced original gets no advice to empty itself, and returns once the operator has chosen it', async () => {
  const { nodes } = await copiedCluster();
  const start = () => nodes.start('b', listed('b'));
  const partition = () =>
    nodes
      .node('a')!
      .loader.image.topicNamed('orders')!
      .partitions.find(({ replicas }) => replicas[0] === 2)!;
  const endOffset = () => nodes.node('b')!.logs.get(partition().topicId, partition().partition)!.flushedOffset;
  await nodes.pass(2000);
  const written = endOffset();
  nodes.machine('application').crash('process');
  nodes.machine('b').crash('process');
  nodes.start('y', listed('b'), 'b');
  await nodes.pass(5000);
  nodes.mayHalt.add('b');
  start();
  await nodes.until('the original has halted', () => nodes.machine('b').incarnation === undefined);
  expect(nodes.logged).toContainEqual(expect.stringMatching('^b: halted: .*which has the newer records'));
  expect(nodes.logged.join()).not.toContain('empty this one');

  nodes.machine('y').crash('process');
  await expectRejectedStart(nodes, 'b', start);
  await nodes.onMachine('b', ({ files }) => files.remove(`${LOG_DIRECTORY}/duplicate-node`));
  start();
  await nodes.ready('b');
  expect([written > 0, endOffset()]).toEqual([true, written]);
});
