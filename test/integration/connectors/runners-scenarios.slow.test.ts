// Sequences that need a restore or long waits, on the simulator's clock.

import { randomBytes } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { bytes, Cluster, type OutgoingRecord, topic as typedTopic } from '@moldau/client';
import {
  InvalidDataError,
  type LogPosition,
  type OpenedPartition,
  RetriableError,
  resetSource,
  runSink,
  runSource,
  type Source,
} from '@moldau/connectors';
import { type Ports, sleep } from '@moldau/core';
import { openTable, Topology } from '@moldau/processing';
import { expect, test, vi } from 'vitest';
import { MemoryStateDirectory } from '../../../packages/processing/src/state/memory-state-directory.ts';
import { CLIENT_PORT, PEER_PORT } from '../../../packages/simulator/src/cluster/node-options.ts';
import { ScriptedNodes } from '../../../packages/simulator/src/cluster/scripted-nodes.ts';
import { hasNoLag, NumberSink, NumberSource, start, upTo } from '../../kit/connectors/runners.ts';

const topic = 'numbers';
const SETTINGS = {
  'node.id': 1,
  'offsets.topic.num.partitions': 1,
  'offsets.topic.replication.factor': 1,
  'transaction.state.log.num.partitions': 1,
  'transaction.state.log.replication.factor': 1,
  'transaction.state.log.min.isr': 1,
  'transactional.id.expiration.ms': 20_000,
  'transaction.remove.expired.transaction.cleanup.interval.ms': 1000,
};

async function startNode(partitions = 1): Promise<ScriptedNodes> {
  const nodes = new ScriptedNodes();
  nodes.start('a', SETTINGS);
  await nodes.ready('a');
  await nodes.asClient('a', ({ admin }) => admin.createTopic({ name: topic, partitions }));
  return nodes;
}

function send(nodes: ScriptedNodes, values: readonly unknown[]): Promise<unknown> {
  const records = values.map((value) => ({ topic, partition: 0, value: String(value) }));
  return nodes.asClient('a', (client) => client.producer().sendMany(records));
}

/** Returns a list that receives the error of the run. */
function startSink(nodes: ScriptedNodes, sink: NumberSink): string[] {
  const errors: string[] = [];
  nodes.startClient('sink', ['a'], (client) =>
    runSink(client, 'sink', [topic], sink).catch((error) => errors.push(error.message)),
  );
  return errors;
}

async function countTo(client: Cluster, ports: Ports, count: number): Promise<void> {
  const source = new NumberSource(topic, count);
  await using _ = start((options) => runSource(client, 'source', source, options));
  while (source.confirmed < count) await sleep(ports, 100);
}

test('a sink ends at a truncated log that has grown past its offset again', async () => {
  const [nodes, sink] = [await startNode(), new NumberSink()];
  const errors = startSink(nodes, sink);
  await send(nodes, [0]);
  await nodes.until('the sink has written', () => sink.offsets[0] === 1);
  nodes.copyDisk('a', 'backup');
  await send(nodes, [1, 2]);
  await nodes.pass(2000);
  nodes.machine('sink').pause(15_000);
  nodes.machine('a').crash('power');
  nodes.copyDisk('backup', 'a');
  nodes.start('a', SETTINGS);
  await nodes.ready('a');
  await send(nodes, [7, 8, 9]);
  await nodes.until('the sink has reacted', () => errors.length > 0 || sink.offsets[0] !== 3);
  expect([sink.numbers, errors]).toEqual([[upTo(3)], [expect.stringContaining('the log was truncated to 1')]]);
});

test('a stopped sink ends at a restored log that has not reached the leader epoch of its position', async () => {
  const [nodes, sink] = [await startNode(), new NumberSink()];
  let position: LogPosition | undefined;
  sink.beforeWrite = (batch) => (position = batch.position);
  sink.open = async ({ checkPosition }: OpenedPartition) => {
    checkPosition?.(position);
    return sink.offsets[0];
  };
  const restart = async (disk?: string) => {
    nodes.machine('a').crash('power');
    if (disk !== undefined) nodes.copyDisk(disk, 'a');
    nodes.start('a', SETTINGS);
    await nodes.ready('a');
  };
  nodes.copyDisk('a', 'backup');
  for (const value of [0, 1, 2]) await restart().then(() => send(nodes, [value]));
  startSink(nodes, sink);
  await nodes.until('the sink has written', () => sink.offsets[0] === 3);
  nodes.machine('sink').crash('process');
  await restart('backup');
  await send(nodes, [6, 7, 8, 9]);
  const errors = startSink(nodes, sink);
  await nodes.until('the sink has reacted', () => errors.length > 0 || sink.offsets[0] !== 3);
  expect([sink.numbers, errors]).toEqual([[upTo(3)], [expect.stringContaining('the log was truncated below it')]]);
});

test('an idle sink writes again what a failover of its database has lost', async () => {
  const [nodes, sink] = [await startNode(), new NumberSink()];
  await send(nodes, upTo(3));
  startSink(nodes, sink);
  await nodes.until('the sink has written', () => sink.offsets[0] === 3);
  [sink.numbers[0], sink.offsets[0]] = [[0], 1];
  await nodes.pass(35_000);
  expect(sink.numbers).toEqual([upTo(3)]);
});

test('a batch shrinks until its write succeeds, and then grows again', async () => {
  const [nodes, sink] = [await startNode(), new NumberSink()];
  const sizes: number[] = [];
  sink.beforeWrite = ({ from, records }) => {
    if (from === 0 && records.length > 10) throw new RetriableError('timeout');
    sizes.push(records.length);
  };
  await send(nodes, upTo(200));
  startSink(nodes, sink);
  await nodes.until('the sink has written', () => sink.offsets[0] === 200);
  expect(sink.numbers).toEqual([upTo(200)]);
  expect(Math.max(...sizes)).toBeGreaterThan(20);
});

test('the partitions of a sink share its memory and its descriptions of the topic', async () => {
  const partitions = 64;
  const [nodes, sink] = [await startNode(partitions), new NumberSink()];
  await send(nodes, ['1'.padEnd(600_000)]);
  await nodes.asClient('a', async (client, ports) => {
    const [metadata, configs] = [vi.spyOn(client.admin, 'metadata'), vi.spyOn(client.admin, 'describeConfigs')];
    await using _ = start((options) => runSink(client, 'sink', [topic], sink, { ...options, lingerMs: 1e9 }));
    await sleep(ports, 12_000);
    expect.soft(sink.numbers).toEqual([[1]]); // Only a full batch ends the lingering.
    expect.soft(metadata.mock.calls.length).toBeLessThan(partitions / 2);
    expect.soft(configs.mock.calls.length).toBeLessThan(2);
  });
});

test("a source's group has no lag after a commit", async () => {
  await (await startNode()).asClient('a', async (client, ports) => {
    for (const count of [1, 2]) {
      await countTo(client, ports, count);
      await sleep(ports, 1000);
      expect(await hasNoLag(client, 'source')).toBe(true);
    }
  });
});

test('a source warns once of a topic that has gained partitions or a new id since its last run', async () => {
  const warnings: string[] = [];
  await (await startNode()).onMachine('source', async (ports) => {
    const client = new Cluster({ bootstrap: [`a:${CLIENT_PORT}`] }, { ...ports, warn: (text) => warnings.push(text) });
    await countTo(client, ports, 1);
    await client.admin.createPartitions(topic, 2);
    await countTo(client, ports, 2);
    await client.admin.deleteTopics([topic]);
    await client.admin.createTopic({ name: topic, partitions: 2 });
    for (const count of [3, 4]) await countTo(client, ports, count);
  });
  expect(warnings).toEqual(['gained partitions', 'a new id'].map((text) => expect.stringContaining(text)));
});

test("a source's first transaction is small, because a quota may apply", async () => {
  await (await startNode()).asClient('a', async (client) => {
    const stop = new AbortController();
    const records = [{ topic, value: 'x'.repeat(100_000) }];
    const read = async function* () {
      for (const position of upTo(20)) yield { records, position, committed: () => stop.abort() };
    };
    await runSource(client, 'source', { topics: [topic], read }, { signal: stop.signal });
    const [first] = await client.consumer({ topics: ['source.tasks'], from: 'beginning' }).poll();
    expect(JSON.parse(String(first!.value)).position).toBeLessThan(10);
  });
});

test('the error of a paused source with an instanceId names the expiry of its transactional id', async () => {
  const nodes = await startNode();
  await nodes.asClient('a', async (client, ports) => {
    const source = new NumberSource(topic, 1);
    void sleep(ports, 2000).then(() => nodes.machine('client').pause(25_000));
    void sleep(ports, 30_000).then(() => source.grow(2));
    await expect(runSource(client, 'source', source, { instanceId: 'one' })).rejects.toThrow('the id has expired');
  });
});

/** Like the PostgreSQL source, it commits an empty batch at the start of each `read`. */
function afterEmptyCommit(records: () => OutgoingRecord[]): Source<number> {
  return {
    topics: [topic],
    async *read() {
      const { promise, resolve } = Promise.withResolvers<void>();
      yield { records: [], position: 0, committed: resolve };
      await promise;
      yield { records: records(), position: 1 };
    },
  };
}

test("empty commits do not hide a source's outage", async () => {
  await (await startNode()).asClient('a', async (client, ports) => {
    const source = afterEmptyCommit(() => {
      throw new RetriableError('no registry');
    });
    await using running = start((options) => runSource(client, 'source', source, options));
    await sleep(ports, 10_000);
    expect(running.seen).toContain('stalled');
  });
});

test('empty commits do not make a source repeat a rejected record for ever', async () => {
  await (await startNode()).asClient('a', async (client) => {
    const configs = { 'max.message.bytes': '200000', 'compression.type': 'gzip' };
    await client.admin.createTopic({ name: 'small', partitions: 1, configs });
    const source = afterEmptyCommit(() => [{ topic: 'small', value: randomBytes(199_860) }]);
    await using running = start((options) => runSource(client, 'source', source, options));
    await expect(running.done).rejects.toThrow(InvalidDataError);
    expect(running.seen).toContain('commitFailed');
  });
});

test('resetSource keeps a queue of the same name', async () => {
  await (await startNode()).asClient('a', async (client) => {
    await client.admin.createQueue({ group: 'jobs', topics: [topic] });
    await resetSource(client, 'jobs');
    expect(await client.admin.listGroups()).toMatchObject([{ group: 'jobs' }]);
  });
});

test('a source and a topology end for a missing topic only when the controller confirms it', async () => {
  const nodes = new ScriptedNodes();
  const settings = { ...SETTINGS, 'controller.quorum.voters': `1@a:${PEER_PORT}` };
  nodes.start('a', { ...settings, 'process.roles': 'controller' });
  nodes.start('b', { ...settings, 'node.id': 2, 'process.roles': 'broker' });
  await nodes.ready('b');
  // A topology needs its transaction coordinator before it looks for topics, so b becomes that coordinator.
  await nodes.asClient('b', (client) => client.producer({ transactionalId: 'first' }).transaction(() => {}));
  nodes.start('c', { ...settings, 'node.id': 3, 'process.roles': 'broker' });
  await nodes.ready('c');
  nodes.network.cut('a', 'b');
  nodes.network.cut('c', 'application');
  const topics = [topic, 'copies'].map((name) => ({ name, assignment: [[3]] }));
  await nodes.asClient('c', ({ admin }) => admin.createTopics(topics));
  const errors: string[] = [];
  nodes.startClient('application', ['b'], (client) => {
    for (const name of [topic, 'absent']) {
      const app = new Topology(`copy-${name}`, async () => new MemoryStateDirectory());
      app.stream(typedTopic(name, { value: bytes })).to(typedTopic('copies', { value: bytes }));
      for (const run of [app.run(client), runSource(client, `source-${name}`, new NumberSource(name, 3))])
        run.catch((error) => errors.push(error.message));
    }
  });
  await nodes.pass(150_000); // The client's calls time out twice in this time.
  expect(nodes.node('b')!.loader.image.topicNamed(topic)).toBeUndefined();
  expect(errors).toEqual([]);

  nodes.network.heal();
  const sink = new NumberSink();
  nodes.startClient('sink', ['c'], (client) => runSink(client, 'sink', ['copies'], sink));
  await nodes.until('two runs work and two have ended', () => sink.numbers[0]?.length === 3 && errors.length >= 2);
  expect(sink.numbers).toEqual([upTo(3)]);
  expect(errors).toEqual(Array(2).fill(expect.stringContaining('absent, which does not exist')));
});

test('a source and a topology wait while too few brokers can take their topics, unless the user chose the count', async () => {
  const nodes = new ScriptedNodes();
  const settings = { ...SETTINGS, 'controller.quorum.voters': `1@a:${PEER_PORT}` };
  nodes.start('a', settings);
  nodes.start('b', { ...settings, 'node.id': 2, 'process.roles': 'broker' });
  await nodes.ready('a', 'b');
  const second = { type: 'broker', name: '2' } as const;
  await nodes.asClient('a', async (client) => {
    await client.admin.createTopics([topic, 'copies'].map((name) => ({ name, partitions: 1, replicationFactor: 2 })));
    await client.producer({ transactionalId: 'first' }).transaction(() => {});
    await client.admin.alterConfigs(second, { set: { 'cordoned.log.dirs': '*' } });
  });
  const [errors, stalls]: [string[], string[]] = [[], []];
  const onStalled = ({ error }: { error: Error }) => stalls.push(error.message);
  nodes.startClient('application', ['a'], (client) => {
    for (const [name, options] of Object.entries({ inherited: {}, chosen: { replicationFactor: 2 } })) {
      const app = new Topology(`copy-${name}`, async () => new MemoryStateDirectory());
      app.stream(typedTopic(topic, { value: bytes })).to(typedTopic('copies', { value: bytes }));
      const events = new EventEmitter().on('stalled', onStalled);
      app.on('stalled', onStalled);
      const source = runSource(client, name, new NumberSource(topic, 3), { ...options, events });
      for (const run of [app.run(client, options), source]) run.catch((error) => errors.push(error.error));
    }
  });
  await nodes.until('every run has ended or stalled', () => errors.length + stalls.length >= 4);
  expect(errors).toEqual(Array(2).fill('INVALID_REPLICATION_FACTOR'));
  expect(stalls).toEqual(Array(2).fill(expect.stringMatching(/cannot create .*inherited.tasks.*cordoned/)));

  await nodes.asClient('a', ({ admin }) => admin.alterConfigs(second, { remove: ['cordoned.log.dirs'] }));
  const sink = new NumberSink();
  nodes.startClient('sink', ['a'], (client) => runSink(client, 'sink', ['copies'], sink));
  await nodes.until('both runs work', () => sink.numbers[0]?.length === 3);
});

test.each(['may', 'may not'])('a table and a source that %s create topics outlast a stale broker', async (right) => {
  const nodes = new ScriptedNodes();
  const authorizer = { 'authorizer.class.name': 'moldau', 'allow.everyone.if.no.acl.found': true };
  const settings = { ...SETTINGS, ...authorizer, 'controller.quorum.voters': `1@a:${PEER_PORT}` };
  nodes.start('a', settings);
  nodes.start('b', { ...settings, 'node.id': 2, 'process.roles': 'broker' });
  await nodes.ready('a', 'b');
  nodes.network.cut('a', 'b');
  nodes.network.cut('a', 'application');
  await nodes.asClient('a', async ({ admin }) => {
    await admin.createTopic({ name: topic, assignment: [[1]] });
    await admin.createTopic({ name: 'prices', assignment: [[1]], configs: { 'cleanup.policy': 'compact' } });
    if (right === 'may') return;
    const user = { principal: 'User:ANONYMOUS', resourceType: 'topic' } as const;
    await admin.addAcls([
      { ...user, resourceType: 'cluster', resourceName: 'kafka-cluster', operation: 'describe' },
      { ...user, resourceName: topic, operation: 'write' },
      ...[topic, 'prices', 'absent'].flatMap((resourceName) =>
        (['read', 'describe-configs'] as const).map((operation) => ({ ...user, resourceName, operation })),
      ),
    ]);
    await expect(admin.createTopic({ name: 'absent' })).rejects.toThrow('TOPIC_AUTHORIZATION_FAILED');
  });
  const outcomes: Record<string, string> = {};
  const source = new NumberSource(topic, 3);
  nodes.startClient('application', ['b'], (client) => {
    runSource(client, 'source', source).catch((error) => (outcomes.source = error.message));
    for (const name of ['prices', 'absent'])
      openTable(client, typedTopic(name, { key: bytes, value: bytes })).then(
        () => (outcomes[name] = 'open'),
        (error) => (outcomes[name] = error.message),
      );
  });
  await nodes.pass(80_000); // The client's calls time out once in this time.
  expect(nodes.node('b')!.loader.image.topicNamed('prices')).toBeUndefined();
  expect(outcomes).toEqual({});

  nodes.network.heal();
  await nodes.until('both tables have opened or failed', () => 'prices' in outcomes && 'absent' in outcomes);
  await nodes.until('the source works or has ended', () => source.confirmed === 3 || 'source' in outcomes);
  expect(outcomes).toEqual({ prices: 'open', absent: expect.stringContaining('absent, which does not exist') });
});
