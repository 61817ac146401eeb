// The order of records across a repartition and behind transactions, and inputs that gain partitions.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, json, nullable, type Topic, text, topic } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import { scheduler, type Topology, type TopologyRunOptions, topology } from '@moldau/processing';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { SHORT_SESSIONS } from '../../kit/client-protocol.ts';

const cluster = await startCluster({ brokers: 1, settings: SHORT_SESSIONS });
const client = await cluster.client();
const { admin } = client;
const folder = mkdtempSync(join(tmpdir(), 'moldau-order-'));
afterAll(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

const codecs = { key: text, value: text };
const keys = Array.from({ length: 40 }, (_, index) => `k${index}`);
const values = async (of: Topic) => (await cluster.records(of)).map(({ value }) => String(value));
const isRunning = (app: Topology, tasks: number) =>
  app.status().tasks.filter(({ phase }) => phase === 'running').length === tasks;

function start(app: Topology, options: TopologyRunOptions = {}, on: Cluster = client): () => Promise<void> {
  const ending = new AbortController();
  const done = app.run(on, { stateDir: mkdtempSync(join(folder, 'state-')), ...options, signal: ending.signal });
  const stop = () => {
    ending.abort();
    return done;
  };
  onTestFinished(stop);
  return stop;
}

/** Creates the topics of an application in which each order gets the price of its product. */
async function shop(name: string, partitions: number) {
  const [orders, priced] = [topic(`${name}-orders`, codecs), topic(`${name}-priced`, codecs)];
  const prices = topic(`${name}-prices`, { key: text, value: nullable(text) });
  const configs = { 'retention.ms': '-1' }; // Some records have timestamps of 1970.
  await admin.createTopics([orders, prices, priced].map((each) => ({ ...each, partitions, configs })));
  const define = (keyBy?: { ordered?: boolean }) => {
    const app = topology(name);
    const input = keyBy
      ? app.stream(orders).keyBy('product', (value) => value.split(' ')[0]!, keyBy)
      : app.stream(orders);
    input.joinTable('price', prices, (order, price) => `${order} at ${price ?? 'none'}`, { left: true }).to(priced);
    return app;
  };
  return { orders, prices, priced, define };
}

/** A new client knows the current partitions. */
async function sendNow(records: Parameters<ReturnType<Cluster['producer']>['sendMany']>[0]): Promise<void> {
  await using fresh = await cluster.client();
  await fresh.producer().sendMany(records);
}

test.each(['moldau', 'kafka'] as const)(
  'orders get the prices of their time, live and after a stop: %s',
  async (protocol) => {
    const { orders, prices, priced, define } = await shop(`times-${protocol}`, 4);
    // The smallest queues make the receivers fetch their records again.
    const small = await cluster.client({ protocol, fetchBufferBytes: 64 * 1024 });
    const producer = client.producer({ lingerMs: 0 });
    const expected: string[] = [];
    const next = () => {
      const [index, timestamp] = [expected.length, 2 * expected.length];
      expected.push(`tea ${index} at ${index}`);
      return [
        { topic: prices, key: 'tea', value: `${index}`, timestamp },
        { topic: orders, key: `order ${index}`, value: `tea ${index}`, timestamp: timestamp + 1 },
      ] as const;
    };
    const apps = [define({}), define({})];
    const stops = apps.map((app) => start(app, {}, small));
    await expect.poll(() => apps.every((app) => isRunning(app, 2))).toBe(true);
    while (expected.length < 50) for (const record of next()) await producer.send(record as never);
    await expect.poll(() => values(priced)).toEqual(expected);
    for (const stop of stops) await stop();
    await producer.sendMany(Array.from({ length: 1000 }, next).flat() as never[]);
    start(define({}), {}, small);
    await expect.poll(() => values(priced)).toEqual(expected);
  },
);

test('a record waits for a row behind an open transaction, and a long wait is a stall', async () => {
  const { orders, prices, priced, define } = await shop('behind', 1);
  const app = define();
  const stalled = new Promise((resolve) => app.once('stalled', resolve));
  start(app);
  await expect.poll(() => isRunning(app, 1)).toBe(true);
  await client.producer({ transactionalId: 'behind' }).transaction(async (tx) => {
    await tx.send({ topic: prices, key: 'coffee', value: '1' });
    await client.producer().send({ topic: prices, key: 'tea', value: '2' });
    await client.producer().send({ topic: orders, key: 'tea', value: 'tea' });
    expect(await stalled).toMatchObject({ partitions: [{ topic: prices.name, partition: 0 }] });
  });
  await expect.poll(() => values(priced)).toEqual(['tea at 2']);
});

test('a record sees its row although a later row of another key precedes that', async () => {
  const { orders, prices, priced, define } = await shop('delayed', 1);
  await sendNow([
    { topic: prices, key: 'coffee', value: '1', timestamp: 12 },
    { topic: prices, key: 'tea', value: '2', timestamp: 10 },
    ...['tea', 'coffee'].map((key) => ({ topic: orders, key, value: key, timestamp: 11 })),
  ]);
  const app = define();
  start(app);
  await expect.poll(() => values(priced)).toEqual(['tea at 2', 'coffee at none']);
  await sendNow([{ topic: prices, key: 'coffee', value: '3', timestamp: 22 }]);
  await expect.poll(() => app.status().processed).toBe(5);
  await client.producer({ transactionalId: 'delayed' }).transaction((tx) => {
    void tx.send({ topic: prices, key: 'tea', value: '4', timestamp: 20 });
    void tx.send({ topic: orders, key: 'tea', value: 'tea', timestamp: 21 });
  });
  await expect.poll(async () => (await values(priced)).length).toBe(3);
  expect((await values(priced))[2]).toBe('tea at 4');
});

test('an input that returns after it has grown is read from where it stopped', async () => {
  const { orders, prices, priced } = await shop('returned', 1);
  const run = async (inputs: readonly Topic<string, typeof text>[], during: () => Promise<void>) => {
    const app = topology('returned');
    for (const input of inputs) app.stream(input, { from: 'end' }).map(String).to(priced);
    const stop = start(app);
    await expect.poll(() => isRunning(app, 1)).toBe(true);
    await during();
    await stop();
  };
  const pass = (count: number) => async () => {
    await sendNow([{ topic: prices, key: 'a', value: 'price' }]);
    await expect.poll(() => values(priced)).toHaveLength(count);
  };
  await run([orders, prices], pass(1));
  await run([prices], pass(2));
  await admin.createPartitions(orders, 3);
  await sendNow(keys.map((key) => ({ topic: orders, key, value: key })));
  await run([orders, prices], pass(3 + keys.length));
});

test('a process that orders a repartition waits for those that do not, and either kind continues its offsets', async () => {
  const { orders, priced, define } = await shop('mixed', 2);
  const send = (round: number) => sendNow(keys.map((key) => ({ topic: orders, key, value: `${key} ${round}` })));
  const [unordered, ordered] = [define({ ordered: false }), define({})];
  const stopUnordered = start(unordered);
  await send(1);
  await expect.poll(() => values(priced)).toHaveLength(keys.length);
  const stalled = new Promise((resolve) => ordered.once('stalled', resolve));
  const stopOrdered = start(ordered);
  expect(await stalled).toMatchObject({ error: { message: expect.stringContaining('stop all of them') } });
  expect([ordered.status().tasks, isRunning(unordered, 2)]).toEqual([[], true]);
  await stopUnordered();
  await send(2);
  await expect.poll(() => values(priced)).toHaveLength(2 * keys.length);
  await stopOrdered();
  await send(3);
  start(define({ ordered: false }));
  await expect.poll(async () => new Set(await values(priced)).size).toBe(3 * keys.length);
  expect(await values(priced)).toHaveLength(3 * keys.length);
});

test.each(['moldau', 'kafka'] as const)(
  'a table join keeps its rows and its deletions when its inputs grow: %s',
  async (protocol) => {
    const name = `grown-${protocol}`;
    const { orders, prices, priced, define } = await shop(name, 2);
    const on = await cluster.client({ protocol });
    const orderAll = (round: number) => sendNow(keys.map((key) => ({ topic: orders, key, value: `${key} ${round}` })));
    const inRound = async (round: number) =>
      (await values(priced)).filter((value) => value.includes(` ${round} at`)).sort();
    const priceOf = (key: string) => (keys.indexOf(key) % 2 === 0 ? 'none' : '1');
    await sendNow(keys.map((key) => ({ topic: prices, key, value: '1' })));
    await orderAll(1);
    const stop = start(define(), {}, on);
    await expect.poll(() => inRound(1)).toHaveLength(keys.length);
    await stop();
    await admin.createPartitions(prices, 3);
    await expect(define().run(on, { stateDir: folder })).rejects.toThrow(/has 3 partitions.*add partitions up to 4/);
    await admin.createPartitions(prices, 4);
    await sendNow(keys.filter((key) => priceOf(key) === 'none').map((key) => ({ topic: prices, key, value: null })));
    const apps = [define(), define()];
    const stops = apps.map((app) => start(app, {}, on));
    await expect.poll(() => apps.every((app) => isRunning(app, 1))).toBe(true);
    await admin.createPartitions(orders, 6);
    await orderAll(2);
    await expect.poll(() => inRound(2)).toEqual(keys.map((key) => `${key} 2 at ${priceOf(key)}`).sort());
    for (const each of stops) await each();
    await orderAll(3);
    start(define(), {}, on);
    await expect.poll(() => inRound(3)).toEqual(keys.map((key) => `${key} 3 at ${priceOf(key)}`).sort());
    expect(await values(priced)).toHaveLength(3 * keys.length);
    expect((await admin.groupOffsets(name)).filter((each) => each.topic === orders.name)).toHaveLength(6);
  },
);

test.each([
  ['moldau', 2],
  ['kafka', 2],
  ['moldau', 4],
] as const)('a reset keeps each key of a grown input in its task: %s, %d tasks', async (protocol, tasks) => {
  const name = `replayed-${protocol}-${tasks}`;
  const [input, other, out] = [topic(`${name}-in`, codecs), topic(`${name}-other`, codecs), topic(name, codecs)];
  await admin.createTopics([input, other, out].map((each) => ({ ...each, partitions: each === other ? tasks : 2 })));
  const [on, stateDir] = [await cluster.client({ protocol }), join(folder, name)];
  const app = topology(name);
  app
    .stream(input)
    .aggregate('all', { state: text, initial: () => '', add: (all, value) => all + value })
    .to(out);
  app.stream(other).to(out);
  const runUntil = async (rounds: number) => {
    const stop = start(app, { stateDir }, on);
    await expect.poll(() => values(out)).toHaveLength(rounds * keys.length);
    await stop();
  };
  await sendNow(keys.map((key) => ({ topic: input, key, value: '1' })));
  await runUntil(1);
  await admin.createPartitions(input, 4);
  await sendNow(keys.map((key) => ({ topic: input, key, value: '2' })));
  // A reset that deleted the tasks topic would lose the layout if it were killed then.
  expect(await app.reset(on)).toEqual([`${name}.all.changelog`]);
  await app.reset(on);
  await runUntil(3);
  await admin.createPartitions(`${name}.tasks`, 8);
  expect(await app.reset(on)).toContain(`${name}.tasks`);
  await runUntil(5);
  expect(new Set(await values(out))).toEqual(new Set(['1', '12']));
  await admin.deleteTopics([input]);
  await admin.createTopic({ ...input, partitions: 8 });
  await app.reset(on);
  expect((await admin.metadata()).topics.map((each) => each.name)).not.toContain(`${name}.tasks`);
});

test('an input with fewer partitions than there are tasks keeps its state when it grows', async () => {
  const [narrow, wide, out] = [topic('narrow', codecs), topic('wide', codecs), topic('narrow-out', codecs)];
  await admin.createTopics([narrow, wide, out].map((each) => ({ ...each, partitions: each === wide ? 4 : 2 })));
  for (const round of [1, 2]) {
    const app = topology('narrow');
    app
      .stream(narrow)
      .aggregate('all', { state: text, initial: () => '', add: (all, value) => all + value })
      .to(out);
    app.stream(wide).to(out);
    await sendNow(keys.map((key) => ({ topic: narrow, key, value: `${round}` })));
    const stop = start(app);
    await expect.poll(() => values(out)).toHaveLength(round * keys.length);
    await stop();
    if (round === 1) await admin.createPartitions(narrow, 4);
  }
  expect(new Set(await values(out))).toEqual(new Set(['1', '12']));
});

test('a scheduler keeps its jobs when its requests gain partitions, and a misplaced request is a dead letter', async () => {
  const due = topic('due', { key: text, value: json<string>() });
  await admin.createTopic(due);
  const jobs = scheduler('jobs', { partitions: 2 });
  await jobs.createTopics(client);
  const schedule = async (ids: readonly string[], delayMs: number) => {
    await using fresh = await cluster.client();
    const producer = fresh.producer();
    await Promise.all(
      ids.map((id) => jobs.schedule(producer, { id, delayMs, record: { topic: due, key: id, value: id } })),
    );
  };
  const canceled = keys.slice(0, 20);
  await schedule(canceled, 3_600_000);
  await schedule(keys.slice(20), 3000);
  const stop = start(jobs);
  await expect.poll(() => jobs.status().processed).toBe(keys.length);
  await stop();
  await admin.createPartitions('jobs.requests', 3);
  await schedule([keys.map((key) => `x${key}`).find((id) => partitionOfKey(id, 3) % 2 !== partitionOfKey(id, 2))!], 0);
  await admin.createPartitions('jobs.requests', 4);
  await using fresh = await cluster.client();
  for (const id of canceled) await jobs.cancel(fresh.producer(), id);
  // A producer with the former partition count cancels a job that is in an added partition.
  const id = keys.map((key) => `y${key}`).find((each) => partitionOfKey(each, 4) >= 2)!;
  await schedule([id], 0);
  await fresh.producer().send({ topic: 'jobs.requests', partition: partitionOfKey(id, 2), key: id, value: null });
  start(jobs);
  await expect.poll(async () => (await values(due)).sort()).toEqual(keys.slice(20).sort());
  await expect.poll(() => cluster.records('jobs.failed')).toHaveLength(1);
  const stored = async () =>
    new Map((await cluster.records('jobs.waiting.changelog')).map(({ key, value }) => [String(key), value]));
  await expect.poll(async () => [...(await stored()).values()]).toEqual([...keys, id].map(() => null));
});
