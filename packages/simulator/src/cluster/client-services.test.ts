import { expect, test } from 'vitest';
import { KafkaConnection } from '../client/kafka-connection.ts';
import { CLIENT_PORT, PEER_PORT } from './node-options.ts';
import { ScriptedNodes } from './scripted-nodes.ts';

test('a broker closes client connections until it has been unfenced, and keeps serving after it loses the quorum', async () => {
  const nodes = new ScriptedNodes();
  const voters = { 'controller.quorum.voters': `1@a:${PEER_PORT},2@b:${PEER_PORT}` };
  const start = (name: 'a' | 'b') => nodes.start(name, { 'node.id': name === 'a' ? 1 : 2, ...voters });
  const metadata = () =>
    nodes.onMachine('client', (ports) =>
      new KafkaConnection(ports, `a:${CLIENT_PORT}`).request('metadata', { topics: [] }),
    );
  start('a');
  start('b');
  await nodes.ready('a', 'b');
  for (const name of ['a', 'b']) nodes.machine(name).crash('process');

  start('a');
  await nodes.until('a has started', () => nodes.node('a') !== undefined);
  expect(await metadata()).toBeUndefined();

  start('b');
  await nodes.ready('a', 'b');
  nodes.machine('b').crash('process');
  await nodes.pass(20_000);
  expect(await metadata()).toMatchObject({ topics: [] });
});
