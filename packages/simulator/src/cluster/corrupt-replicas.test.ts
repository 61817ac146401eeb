import { expect, test } from 'vitest';
import { PEER_PORT } from './node-options.ts';
import { ScriptedNodes } from './scripted-nodes.ts';

const REPLICAS = ['b', 'c'];

/** Machine `a` is the only voter, and `b` and `c` have the replicas of a partition with five records. */
async function twoReplicas(minIsr: number): Promise<ScriptedNodes> {
  const nodes = new ScriptedNodes();
  const settings = { 'controller.quorum.voters': `1@a:${PEER_PORT}`, 'log.scrub.interval.ms': 1000 };
  nodes.start('a', { ...settings, 'node.id': 1 });
  for (const [index, name] of REPLICAS.entries())
    nodes.start(name, { ...settings, 'node.id': index + 2, 'process.roles': 'broker' });
  await nodes.ready('a', ...REPLICAS);
  await nodes.asClient('a', async (cluster) => {
    const configs = { 'min.insync.replicas': String(minIsr) };
    await cluster.admin.createTopic({ name: 'orders', assignment: [[2, 3]], configs });
    const producer = cluster.producer();
    for (let sent = 0; sent < 5; sent++) await producer.send({ topic: 'orders', value: 'order' });
  });
  await nodes.pass(2000);
  return nodes;
}

function segmentOf(nodes: ScriptedNodes, name: string, directory = /\/orders-0\//) {
  return [...nodes.machine(name).disk.files()].find(([path]) => directory.test(path) && path.endsWith('.log'))?.[1];
}

function corrupt(nodes: ScriptedNodes, name: string): void {
  const segment = segmentOf(nodes, name)!;
  segment.flipBit(segment.contents().length - 2, 0);
  // The cache would otherwise serve the intact batch.
  nodes.node(name)!.logs.get(stateOf(nodes).topicId, 0)!.reader.evictAll();
}

const setAside = (nodes: ScriptedNodes) => REPLICAS.filter((name) => segmentOf(nodes, name, /-stray\//));
const stateOf = (nodes: ScriptedNodes) => nodes.node('a')!.loader.image.topicNamed('orders')!.partitions[0]!;

test.each([1, 2])('with min.insync.replicas=%i, a corrupt leader is set aside and copied again', async (minIsr) => {
  const nodes = await twoReplicas(minIsr);
  corrupt(nodes, 'b');
  await nodes.until('it is set aside', () => setAside(nodes).length > 0);
  await nodes.until('it is in sync again', () => stateOf(nodes).isr.length === 2);
  await nodes.pass(2000);
  expect(segmentOf(nodes, 'b')!.contents()).toEqual(segmentOf(nodes, 'c')!.contents());
  expect(nodes.logged.filter((line) => line.startsWith('b: this broker registered'))).toHaveLength(2);
});

test.each([1, 2])('with min.insync.replicas=%i, one of two corrupt replicas stays and leads', async (minIsr) => {
  const nodes = await twoReplicas(minIsr);
  for (const name of REPLICAS) {
    nodes.network.cut(name, 'a');
    corrupt(nodes, name);
  }
  await nodes.pass(10_000);
  const corruptOffset = (name: string) => nodes.node(name)!.logs.get(stateOf(nodes).topicId, 0)!.corruptOffset;
  expect([setAside(nodes), REPLICAS.map(corruptOffset)]).toEqual([[], [4, 4]]);
  nodes.network.heal();
  await nodes.pass(20_000);
  expect(setAside(nodes)).toHaveLength(1);
  const leader = REPLICAS[stateOf(nodes).leader - 2]!;
  expect([setAside(nodes).includes(leader), corruptOffset(leader)]).toEqual([false, 4]);
});
