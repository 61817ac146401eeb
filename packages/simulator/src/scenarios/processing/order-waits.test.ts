// A record waits until the high watermarks of its task's other inputs are looked up. That must not hold up other tasks.
import { text, topic } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import { MemoryStateDirectory, Topology } from '@moldau/processing/internal';
import { expect, test } from 'vitest';
import { PEER_PORT } from '../../cluster/node-options.ts';
import { ScriptedNodes } from '../../cluster/scripted-nodes.ts';

const codecs = { key: text, value: text };
const [orders, prices, priced] = [topic('orders', codecs), topic('prices', codecs), topic('priced', codecs)];
/** A key of each task. */
const KEYS = [0, 1].map((task) => [...'abcdefgh'].find((key) => partitionOfKey(Buffer.from(key), 2) === task)!);
const SETTINGS = {
  'node.id': 1,
  'controller.quorum.voters': `1@a:${PEER_PORT}`,
  'offsets.topic.num.partitions': 1,
  'offsets.topic.replication.factor': 1,
  'transaction.state.log.num.partitions': 1,
  'transaction.state.log.replication.factor': 1,
  'transaction.state.log.min.isr': 1,
};
const SECOND = { ...SETTINGS, 'node.id': 2, 'process.roles': 'broker' };

/** Runs a join with two tasks. Node `b` has only the table's partition of task 1. */
async function startJoin() {
  const nodes = new ScriptedNodes();
  const joined = [0, 0];
  const app = new Topology('app', async () => new MemoryStateDirectory());
  const count = (task: string) => `${++joined[Number(task)]!}`;
  app.stream(orders).joinTable('price', prices, count, { left: true }).to(priced);
  const order = (task: number) =>
    nodes.asClient('a', (client) => client.producer().send({ topic: orders, key: KEYS[task]!, value: `${task}` }));
  nodes.start('a', SETTINGS);
  await nodes.ready('a');
  await nodes.asClient('a', async (client) => {
    for (const { name } of [orders, priced]) await client.admin.createTopic({ name, partitions: 2 });
    const configs = { 'cleanup.policy': 'compact' };
    await client.admin.createTopic({ name: 'app.tasks', partitions: 2, configs });
    await client.admin.createTopic({ name: 'app.price.changelog', partitions: 2, configs });
    await client.producer({ transactionalId: 'first' }).transaction((tx) => tx.send({ topic: 'priced', value: '' }));
    await client.admin.groupOffsets('first');
  });
  nodes.start('b', SECOND);
  await nodes.ready('b');
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: prices.name, assignment: [[1], [2]] }));
  nodes.startClient('application', ['a'], (client) => app.run(client, { stateDir: 'state' }));
  for (const task of [0, 1]) await order(task);
  await nodes.until('both tasks run', () => joined.join() === '1,1');
  /** Resolves to the time from an order to its join. */
  const latencyOf = async (task: number) => {
    const [before, since] = [joined[task]!, nodes.scheduler.now];
    await order(task);
    await nodes.until(`task ${task} has joined the order`, () => joined[task]! > before);
    return nodes.scheduler.now - since;
  };
  const delayLookups = (ms: number) =>
    nodes.network.intercept(({ link, method }) => (link.from === 'b' && method.endsWith('ListOffsets') ? ms : 0));
  return { nodes, joined, order, latencyOf, delayLookups };
}

test('a task continues although its broker takes seconds for each lookup', async () => {
  const { latencyOf, delayLookups } = await startJoin();
  delayLookups(3000);
  expect(await latencyOf(1)).toSatisfy((ms: number) => ms > 3000 && ms < 10_000);
});

test('it also continues while a task of a quick broker always has records', async () => {
  const { nodes, joined, order, delayLookups } = await startJoin();
  delayLookups(3000);
  await order(1);
  for (let count = 0; count < 100; count++) await order(0).then(() => nodes.pass(200));
  expect(joined[1]).toBe(2);
});

test('a partition without a leader holds up only its own task, however long that lasts', async () => {
  const { nodes, joined, order, latencyOf } = await startJoin();
  nodes.machine('b').crash('process');
  await order(1);
  const latencies: number[] = [];
  for (const quietMs of [0, 20_000, 40_000]) latencies.push(await nodes.pass(quietMs).then(() => latencyOf(0)));
  expect(latencies.filter((ms) => ms > 1500)).toEqual([]);
  expect(joined).toEqual([4, 1]);
  nodes.start('b', SECOND);
  await nodes.until('the task has continued', () => joined[1] === 2);
});
