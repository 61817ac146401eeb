import { uuidFromBytes } from '@moldau/core';
import { KafkaTransport } from '@moldau/kafka-transport';
import { call, methods } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { CLIENT_PORT, PEER_PORT } from '../../cluster/node-options.ts';
import { ScriptedNodes } from '../../cluster/scripted-nodes.ts';

const NAMES = ['a', 'b', 'c'];
const REQUEST = { topics: ['orders'], topicIds: [], allTopics: false, createMissing: false, internal: false };

/** Creates a topic again while broker `c` receives no metadata. */
async function withLaggingBroker() {
  const nodes = new ScriptedNodes();
  const voters = `1@a:${PEER_PORT}`;
  for (const [index, name] of NAMES.entries()) {
    const roles = name === 'a' ? 'broker,controller' : 'broker';
    nodes.start(name, { 'node.id': index + 1, 'process.roles': roles, 'controller.quorum.voters': voters });
  }
  await nodes.ready(...NAMES);
  const idAt = (name: string) => nodes.node(name)!.loader.image.topicNamed('orders')?.id;
  const create = () => nodes.asClient('a', ({ admin }) => admin.createTopic({ name: 'orders', assignment: [[1]] }));
  await create();
  await nodes.until('c has the topic', () => idAt('c') !== undefined);
  nodes.network.cut('a', 'c');
  await nodes.asClient('a', ({ admin }) => admin.deleteTopics(['orders']));
  await create();
  expect(idAt('c')).not.toBe(idAt('a'));
  return { nodes, newId: idAt('a') };
}

test.each([
  { when: 'the others report the new one', unreachable: [] },
  { when: 'no other broker is reachable', unreachable: ['a', 'b'] },
])('the former topic id of a lagging broker is not believed if $when (KT6)', async ({ unreachable }) => {
  const { nodes, newId } = await withLaggingBroker();
  const ids = await nodes.onMachine('application', async (ports) => {
    const settings = { bootstrapServers: [`a:${CLIENT_PORT}`], requestTimeoutMs: 5000 };
    const transport = new KafkaTransport(ports, { settings, idleMs: 60_000, metadataMaxAgeMs: 30_000 });
    const idFrom = (name: string) =>
      new Promise((resolve) => {
        const options = { ...ports, timeoutMs: 5000 };
        call(transport, `${name}:${CLIENT_PORT}`, methods.Admin.Metadata, REQUEST, options, (error, response) =>
          resolve(error ?? uuidFromBytes(response!.topics[0]!.id)),
        );
      });
    const first = await idFrom('a');
    for (const name of unreachable) nodes.network.cut('application', name);
    // The lagging broker responds first.
    nodes.network.intercept(({ link }) => (link.to === 'application' && link.from !== 'c' ? 100 : 0));
    return [first, await idFrom('c')];
  });
  expect(ids).toEqual([newId, newId]);
});
