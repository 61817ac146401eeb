import type { Instant } from '@moldau/core';
import { QuorumRecovery, recoveryPeers } from '@moldau/server';
import { expect, test, vi } from 'vitest';
import { PEER_PORT } from './node-options.ts';
import { ScriptedNodes } from './scripted-nodes.ts';

vi.setConfig({ testTimeout: 120_000 });

const THREE = ['a', 'b', 'c'];

function listed(name: string) {
  const voters = THREE.map((voter, index) => `${index + 1}@${voter}:${PEER_PORT}`);
  return { 'node.id': THREE.indexOf(name) + 1, 'controller.quorum.voters': voters.join() };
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
      await new Promise<void>((resolve) => timers.at((clock.now() + 500) as Instant, resolve));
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
