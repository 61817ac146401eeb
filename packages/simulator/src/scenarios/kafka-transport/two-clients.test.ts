import { expect, test } from 'vitest';
import { overGrpc, overKafka } from '../../client/sdk-clients.ts';
import { CLIENT_PORT } from '../../cluster/node-options.ts';
import { ScriptedNodes } from '../../cluster/scripted-nodes.ts';
import { SeededRandom } from '../../kernel/seeded-random.ts';

test.each([
  ['consumer', 'consumer'],
  ['classic', 'classic'],
  ['consumer', 'gRPC'],
  ['gRPC', 'consumer'],
] as const)('a transaction commits for a member of another client (member: %s, producer: %s)', async (...kinds) => {
  const nodes = new ScriptedNodes();
  const partitions = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
  nodes.start('a', { 'node.id': 1, ...partitions });
  await nodes.ready('a');
  const offsets = await nodes.onMachine('application', async (ports) => {
    const [reading, writing] = kinds.map((kind) => {
      const connect =
        kind === 'gRPC'
          ? overGrpc
          : overKafka(new SeededRandom(1), { groupProtocols: [kind], commitDelayOdds: 0 }, () => {});
      return connect({ bootstrap: `a:${CLIENT_PORT}` }, ports, 'transactions');
    });
    await writing!.admin.createTopic({ name: 'orders', partitions: 1 });
    await writing!.producer().send({ topic: 'orders', value: 'tea' });
    const consumer = reading!.consumer({ group: 'g', topics: ['orders'], from: 'beginning', enableAutoCommit: false });
    const records = await consumer.poll({ timeoutMs: 20_000 });
    await writing!.producer({ transactionalId: 't' }).transaction((tx) => tx.commit(consumer, records), { consumer });
    return await consumer.committed([{ topic: 'orders', partition: 0 }]);
  });
  expect(offsets).toEqual([1]);
});
