import { expect, test } from 'vitest';
import { ScriptedNodes } from './scripted-nodes.ts';

const SETTINGS = { 'node.id': 1 };

/** The only node has a partition with five records. */
async function oneNode(): Promise<ScriptedNodes> {
  const nodes = new ScriptedNodes();
  nodes.start('a', SETTINGS);
  await nodes.ready('a');
  await nodes.asClient('a', async (cluster) => {
    await cluster.admin.createTopic({ name: 'orders', partitions: 1 });
    const producer = cluster.producer();
    for (let sent = 0; sent < 5; sent++) await producer.send({ topic: 'orders', value: 'order' });
  });
  await nodes.pass(15_000);
  return nodes;
}

const deleteAll = (nodes: ScriptedNodes) =>
  nodes.asClient('a', ({ admin }) => admin.deleteRecords([{ topic: 'orders', partition: 0, offset: 5 }]));

function logOf(nodes: ScriptedNodes) {
  const { logs, loader } = nodes.node('a')!;
  return logs.get(loader.image.topicNamed('orders')!.id, 0)!;
}

test('the log start offset is durable when DeleteRecords responds', async () => {
  const nodes = await oneNode();
  const { disk, state } = nodes.machine('a');
  disk.freeze(nodes.scheduler.now + 1000);
  expect(await deleteAll(nodes)).toMatchObject([{ logStartOffset: 5, error: undefined }]);
  expect(state.durable(`replica/${logOf(nodes).topicId}/0`)).toMatchObject({ logStartOffset: 5 });
});

test('a node starts on a disk that another program has filled, and does so again after it had room', async () => {
  const nodes = await oneNode();
  for (let round = 0; round < 2; round++) {
    nodes.machine('a').crash('process');
    const makeRoom = nodes.machine('a').disk.fill(0);
    nodes.start('a', SETTINGS);
    await nodes.ready('a');
    await deleteAll(nodes);
    expect(logOf(nodes).startOffset).toBe(5);
    makeRoom();
    await nodes.pass(5000);
  }
});

test('a running node changes its metadata on a disk that another program has filled', async () => {
  const nodes = await oneNode();
  nodes.machine('a').disk.fill(0);
  await nodes.asClient('a', ({ admin }) => admin.deleteTopics(['orders']));
  expect(nodes.node('a')!.loader.image.topicNamed('orders')).toBeUndefined();
});
