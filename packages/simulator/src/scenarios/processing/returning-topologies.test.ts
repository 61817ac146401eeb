// What a topology finds in its topics after it was stopped.
import { type Cluster, text, topic } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import type { TopologyRunOptions } from '@moldau/processing';
import { MemoryStateDirectory, Topology } from '@moldau/processing/internal';
import { expect, test } from 'vitest';
import { ScriptedNodes } from '../../cluster/scripted-nodes.ts';

const codecs = { key: text, value: text };
const [events, users, output] = [topic('events', codecs), topic('users', codecs), topic('output', codecs)];
const COMPACTED = {
  'cleanup.policy': 'compact',
  'delete.retention.ms': '1000',
  'segment.ms': '1000',
  'min.cleanable.dirty.ratio': '0.01',
};
const count = { state: text, initial: () => '', add: (all: string) => `${all}x` };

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
    'log.cleaner.backoff.ms': 1000,
  });
  await nodes.ready('a');
  await nodes.asClient('a', async (client, ports) => {
    for (const { name } of [events, output]) await client.admin.createTopic({ name, partitions: 1 });
    await steps(client, ports);
  });
}

const define = () => new Topology('app', async () => new MemoryStateDirectory());

/** Runs the topology until it has committed this many records of its inputs. */
async function runFor(client: Cluster, ports: Ports, app: Topology, records: number, options?: TopologyRunOptions) {
  const stop = new AbortController();
  const running = app.run(client, { stateDir: 'state', signal: stop.signal, ...options });
  while (app.status().isRunning && app.status().processed < records) await Promise.race([running, sleep(ports, 100)]);
  stop.abort();
  await running;
  return app.status();
}

test.each([
  ['a renamed join', 'again', { dropSteps: ['user'] }, 'none'],
  ['acceptDataLoss', 'user', { acceptDataLoss: true }, 'address'],
])('a join that has missed a tombstone ends the run, and continues with %s', async (_, name, remedy, row) => {
  await onNode(async (client, ports) => {
    await client.admin.createTopic({ name: users.name, partitions: 1, configs: COMPACTED });
    const producer = client.producer();
    const join = async (step: string, options?: TopologyRunOptions) => {
      const [app, stop, rows] = [define(), new AbortController(), [] as string[]];
      const note = (_: string, found = 'none') => {
        stop.abort();
        return String(rows.push(found));
      };
      app.stream(events).joinTable(step, users, note, { left: true }).to(output);
      await producer.send({ topic: events, key: 'ann', value: '' });
      await app.run(client, { stateDir: 'state', signal: stop.signal, ...options });
      return rows[0];
    };
    await producer.send({ topic: users, key: 'ann', value: 'address' });
    expect(await join('user')).toBe('address');
    await producer.send({ topic: users.name, key: 'ann', value: null });
    for (let writes = 0; writes < 10; writes++)
      await sleep(ports, 1500).then(() => producer.send({ topic: users, key: 'other', value: '' }));
    for (const _ of [1, 2])
      await expect(join('user')).rejects.toThrow(/users-0 was compacted up to offset 2.*dropSteps/);
    expect([await join(name, remedy), await join(name)]).toEqual([row, row]);
  });
});

test("a replay rejects a time that was ahead of the broker's timestamp, but not of a producer's", async () => {
  await onNode(async (client, ports) => {
    const results = [];
    for (const type of ['LogAppendTime', 'CreateTime']) {
      const [input, app] = [topic(type, codecs), new Topology(type, async () => new MemoryStateDirectory())];
      await client.admin.createTopic({ ...input, partitions: 1, configs: { 'message.timestamp.type': type } });
      for (const aheadMs of [70_000, 0])
        await client.producer().send({ topic: input, key: 'a', value: String(ports.clock.wall() + aheadMs) });
      await sleep(ports, 15_000);
      app.stream(input, { time: Number }).window('w', { ...count, sizeMs: 1000 });
      results.push(await runFor(client, ports, app, 2, { deadLetterTopic: output }));
    }
    expect(results).toMatchObject([{ late: 0, deadLetters: 1 }, { deadLetters: 0 }]);
  });
});

test("a reset deletes the topics of removed steps, and keeps a user's topics with similar names", async () => {
  await onNode(async (client, ports) => {
    const foreign = ['app.accounts.changelog', 'app.accounts.repartition', 'app.late'];
    for (const name of foreign)
      await client.admin.createTopic({ name, partitions: 1, configs: name.endsWith('changelog') ? COMPACTED : {} });
    await client.producer().send({ topic: events, key: 'a', value: '' });
    const [before, after] = [define(), define()];
    before.stream(events).keyBy('by', String).aggregate('count', count).to(output);
    after.stream(events).to(output);
    await runFor(client, ports, before, 1);
    expect(await after.reset(client)).toEqual(['app.by.repartition', 'app.count.changelog', 'app.tasks']);

    await client.admin.createTopic({ name: 'app.tasks', partitions: 1 });
    await client.producer().send({ topic: 'app.tasks', value: 'a job' });
    await expect(after.reset(client)).rejects.toThrow('app.tasks has records that no topology wrote');
    const { topics } = await client.admin.metadata();
    expect(topics.map(({ name }) => name)).toEqual(expect.arrayContaining([...foreign, 'app.tasks']));
  });
});
