import { type Cluster, json, text, topic } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import { MemoryStateDirectory, Topology } from '@moldau/processing/internal';
import { expect, test } from 'vitest';
import { ScriptedNodes } from '../../cluster/scripted-nodes.ts';

const codecs = { key: text, value: json<number>() };
const [input, output] = [topic('input', codecs), topic('output', codecs)];
const RETENTION_MS = 1000;
const FIRST_RETENTION_CHECK_MS = 30_000;

/** Runs `steps` in simulated time, against one node with a short default retention. */
async function onNode(steps: (client: Cluster, ports: Ports) => Promise<void>): Promise<void> {
  const nodes = new ScriptedNodes();
  nodes.start('a', {
    'node.id': 1,
    'offsets.topic.num.partitions': 1,
    'offsets.topic.replication.factor': 1,
    'transaction.state.log.num.partitions': 1,
    'transaction.state.log.replication.factor': 1,
    'transaction.state.log.min.isr': 1,
    'min.insync.replicas': 1,
    'log.retention.ms': RETENTION_MS,
    'log.retention.check.interval.ms': RETENTION_MS,
  });
  await nodes.ready('a');
  await nodes.asClient('a', async (client, ports) => {
    for (const { name } of [input, output])
      await client.admin.createTopic({ name, assignment: [[1]], configs: { 'retention.ms': '-1' } });
    await steps(client, ports);
  });
}

const send = (client: Cluster, value: number) => client.producer().send({ topic: input, key: 'a', value });

/** Runs a sum without local state until the value has reached a step. */
async function runUntil(client: Cluster, value: number, step: 'keyBy' | 'sum'): Promise<void> {
  const stop = new AbortController();
  const app = new Topology('app', async () => new MemoryStateDirectory());
  const reach = (at: typeof step) => (reached: number) => {
    if (at === step && reached === value) stop.abort();
    return true;
  };
  app
    .stream(input)
    .filter(reach('keyBy'))
    .keyBy('all', () => 'all')
    .filter(reach('sum'))
    .aggregate('sum', { state: codecs.value, initial: () => 0, add: (sum, next) => sum + next })
    .to(output);
  await app.run(client, { stateDir: 'state', signal: stop.signal });
}

async function firstSums(client: Cluster, count: number): Promise<number[]> {
  const sums: number[] = [];
  for await (const { value } of client.consumer({ topics: [output], from: 'beginning' }))
    if (sums.push(value) === count) break;
  return sums;
}

test('a restore waits for committed state behind an open transaction, and ends at a marker (SP3)', async () => {
  await onNode(async (client, ports) => {
    let running = runUntil(client, 2, 'sum');
    await send(client, 1);
    await firstSums(client, 1);
    await client.producer({ transactionalId: 'other' }).transaction(async (tx) => {
      await tx.send({ topic: 'app.sum.changelog', key: 'other', value: '0' });
      await send(client, 2);
      await running;
      await send(client, 4);
      running = runUntil(client, 4, 'sum');
      await sleep(ports, 3000);
    });
    await running;
    expect(await firstSums(client, 3)).toEqual([1, 3, 7]);
  });
});

test('retention deletes no unread record of a repartition topic (SP7)', async () => {
  await onNode(async (client, ports) => {
    await send(client, 1);
    await runUntil(client, 1, 'keyBy');
    await sleep(ports, FIRST_RETENTION_CHECK_MS + RETENTION_MS);
    await send(client, 2);
    await runUntil(client, 2, 'sum');
    expect(await firstSums(client, 2)).toEqual([1, 3]);
  });
});
