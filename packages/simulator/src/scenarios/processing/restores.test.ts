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
    'log.cleaner.backoff.ms': RETENTION_MS,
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

/** Runs a topology on this directory until `work` is done. */
async function runDuring(
  client: Cluster,
  define: (app: Topology) => void,
  work: () => Promise<unknown>,
  directory = new MemoryStateDirectory(),
): Promise<void> {
  const [app, stop] = [new Topology('app', async () => directory), new AbortController()];
  define(app);
  await Promise.all([app.run(client, { stateDir: 'state', signal: stop.signal }), work().finally(() => stop.abort())]);
}

const sendAndAwait = (client: Cluster, value: number, count: number) => () =>
  send(client, value).then(() => firstSums(client, count));

test('a purge deletes no record whose processing is uncommitted (SP7)', async () => {
  await onNode(async (client, ports) => {
    const define = (app: Topology) =>
      app
        .stream(input)
        .keyBy('all', () => 'all')
        .mapAsync((value) => sleep(ports, 20_000).then(() => value))
        .to(output);
    await runDuring(client, define, async () => {
      await send(client, 1);
      await sleep(ports, 15_000);
      const kept = await client
        .consumer({ topics: ['app.all.repartition'], from: 'beginning' })
        .poll({ timeoutMs: 1000 });
      expect(kept.map(({ key }) => String(key))).toContain('all');
    });
  });
});

test('a table join keeps its rows after retention has emptied their topic (SP1)', async () => {
  await onNode(async (client, ports) => {
    const rows = topic('rows', codecs);
    await client.admin.createTopic({ name: rows.name, assignment: [[1]] });
    await client.producer().send({ topic: rows, key: 'a', value: 10 });
    const define = (app: Topology) =>
      app
        .stream(input)
        .joinTable('rows', rows, (value, row = 0) => value + row, { left: true })
        .to(output);
    await runDuring(client, define, sendAndAwait(client, 1, 1));
    await sleep(ports, FIRST_RETENTION_CHECK_MS + RETENTION_MS);
    await runDuring(client, define, sendAndAwait(client, 2, 2));
    expect(await firstSums(client, 2)).toEqual([11, 12]);
  });
});

test('an old state directory does not revive a key whose tombstone is compacted away (SP2)', async () => {
  await onNode(async (client, ports) => {
    const changelog = 'app.sum.changelog';
    const configs = {
      'cleanup.policy': 'compact',
      'delete.retention.ms': '5000',
      'segment.ms': '1000',
      'min.cleanable.dirty.ratio': '0',
    };
    await client.admin.createTopic({ name: changelog, assignment: [[1]], configs });
    const add = (sum: number | null, next: number) => (next === 0 ? null : sum! + next);
    const define = (app: Topology) =>
      app
        .stream(input)
        .aggregate('sum', { state: json<number | null>(), initial: () => 0, add })
        .map((sum) => sum ?? 0)
        .to(output);
    const old = new MemoryStateDirectory();
    await runDuring(client, define, sendAndAwait(client, 1, 1), old);
    await runDuring(client, define, sendAndAwait(client, 0, 2));
    for (let segment = 0; segment < 10; segment++) {
      await sleep(ports, 5000);
      await client.producer().send({ topic: changelog, key: 'other', value: '0' });
    }
    await runDuring(client, define, sendAndAwait(client, 2, 3), old);
    expect(await firstSums(client, 3)).toEqual([1, 0, 2]);
  });
});

test('a run starts over when its input has grown, even while another topic is missing', async () => {
  await onNode(async (client, ports) => {
    const running = runDuring(
      client,
      (app) => app.stream(input).to(output),
      async () => {
        await sendAndAwait(client, 1, 1)();
        await client.admin.deleteTopics([output.name]);
        await client.admin.createPartitions(input.name, 2);
        await sleep(ports, 40_000);
      },
    );
    await expect(running).rejects.toThrow("'app' needs output");
  });
});

test('a repartition topic is purged while another topic is missing', async () => {
  await onNode(async (client, ports) => {
    const define = (app: Topology) =>
      app
        .stream(input)
        .keyBy('all', () => 'all')
        .filter((value) => value === 1)
        .to(output);
    await runDuring(client, define, async () => {
      await sendAndAwait(client, 1, 1)();
      await client.admin.deleteTopics([output.name]);
      await sleep(ports, 40_000);
      const [start] = await client.admin.listOffsets([{ topic: 'app.all.repartition', partition: 0, at: 'beginning' }]);
      expect(start!.offset).toBeGreaterThan(0);
    });
  });
});

test('slow calls are committed soon, even after many records that needed none', async () => {
  await onNode(async (client, ports) => {
    await client.producer().sendMany(Array.from({ length: 1600 }, (_, value) => ({ topic: input, key: 'a', value })));
    let calls = 0;
    const call = () => sleep(ports, 100).then(() => ++calls);
    const define = (app: Topology) =>
      app
        .stream(input)
        .filter((value) => value >= 1100)
        .mapAsync(call)
        .to(output);
    await runDuring(client, define, () => firstSums(client, 1));
    expect(calls).toBeLessThan(40);
  });
});
