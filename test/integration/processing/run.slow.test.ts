import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, json, nullable, type Topic, text, topic } from '@moldau/client';
import {
  openTable,
  scheduler,
  type TaskStatus,
  type Topology,
  type TopologyRunOptions,
  topology,
} from '@moldau/processing';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { SHORT_SESSIONS } from '../../kit/client-protocol.ts';

const cluster = await startCluster({ brokers: 1, settings: SHORT_SESSIONS });
const client = await cluster.client();
const { admin } = client;
const producer = client.producer();
const folder = mkdtempSync(join(tmpdir(), 'moldau-processing-'));
afterAll(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

const codecs = { key: text, value: json<number>() };
const sum = { state: codecs.value, initial: () => 0, add: (total: number, value: number) => total + value };
const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
const lines = async (of: Topic) => (await cluster.records(of)).map(({ key, value }) => `${key}${value}`).sort();
const counts = (upTo: number) =>
  keys.flatMap((key) => Array.from({ length: upTo }, (_, index) => `${key}${index + 1}`));
const runningTasks = (app: Topology) => app.status().tasks.filter(({ phase }) => phase === 'running').length;

/** Creates the topics of an application that counts the records of each key. */
async function counting(name: string, partitions = 2) {
  const [input, output] = [topic(`${name}-in`, codecs), topic(`${name}-out`, codecs)];
  await admin.createTopics([input, output].map((each) => ({ ...each, partitions })));
  const define = () => {
    const app = topology(name);
    app.stream(input).aggregate('count', sum).to(output);
    return app;
  };
  const send = () => producer.sendMany(keys.map((key) => ({ topic: input, key, value: 1 })));
  const sendAndAwait = async (count: number) => {
    await send();
    await expect.poll(() => lines(output)).toEqual(counts(count));
  };
  return { input, output, define, send, sendAndAwait };
}

function start(app: Topology, options: TopologyRunOptions = {}, on: Cluster = client) {
  const ending = new AbortController();
  const done = app.run(on, { stateDir: folder, ...options, signal: ending.signal });
  const stop = () => {
    ending.abort();
    return done;
  };
  onTestFinished(() => stop().catch(() => {}));
  return { app, done, stop };
}

test.each(['moldau', 'kafka'] as const)('tasks move with their state over the protocol of %s', async (protocol) => {
  const { define, sendAndAwait } = await counting(`moving-${protocol}`, 4);
  const [one, other] = [await cluster.client({ protocol }), await cluster.client({ protocol })];
  const first = start(define(), {}, one);
  await sendAndAwait(1);
  await expect(start(define(), {}, other).done).rejects.toThrow('in use');
  const second = start(define(), { stateDir: join(folder, 'second') }, other);
  await expect.poll(() => [first.app, second.app].map(runningTasks)).toEqual([2, 2]);
  await sendAndAwait(2);
  await one.close();
  await first.done;
  await sendAndAwait(3);
  await second.stop();
  expect(first.app.status().processed + second.app.status().processed).toBe(3 * keys.length);
});

test('a restart reads only what its directory lacks, and needs no offsets of the group', async () => {
  const { define, sendAndAwait } = await counting('restart', 1);
  const restored: number[] = [];
  for (const [index, stateDir] of [folder, folder, join(folder, 'empty'), folder].entries()) {
    const app = define().on(
      'task',
      ({ phase, restore }: TaskStatus) => phase === 'running' && restored.push(restore!.total),
    );
    const run = start(app, { stateDir });
    await sendAndAwait(index + 1);
    await run.stop();
    expect(await admin.deleteGroups(['restart'])).toMatchObject([{ error: undefined }]);
  }
  expect(restored[1]).toBeLessThan(keys.length);
  expect(restored[2]).toBeGreaterThan(2 * keys.length);
});

test('lost input and a deleted changelog each need a reset', async () => {
  const { input, output, define, send, sendAndAwait } = await counting('lost', 1);
  const run = start(define());
  await sendAndAwait(1);
  await expect(define().reset(client)).rejects.toThrow('stop all its processes');
  await run.stop();
  await send();
  await admin.deleteRecords([{ topic: input, partition: 0, offset: 11 }]);
  await expect(start(define()).done).rejects.toThrow(/lost-in-0 has lost the offsets 6 to 10.*reset/);
  await admin.deleteTopics(['lost.count.changelog']);
  await expect(start(define()).done).rejects.toThrow(/lost.count.changelog was deleted.*reset/);
  expect(await define().reset(client)).toEqual(['lost.count.changelog', 'lost.tasks']);
  start(define());
  await expect.poll(() => lines(output)).toEqual([...counts(1), 'f1']);
});

test('a run that accepts the loss of input keeps its state, and the next one needs no option', async () => {
  const { input, define, send, sendAndAwait } = await counting('accepted', 1);
  for (const [index, options] of [{}, { acceptDataLoss: true }, {}].entries()) {
    const run = start(define(), options);
    await sendAndAwait(index + 1);
    await run.stop();
    if (index > 0) continue;
    await send();
    await admin.deleteRecords([{ topic: input, partition: 0, offset: 12 }]);
  }
});

test("a reset keeps a queue or another application's group of the same name", async () => {
  const [queue, other] = [await counting('queue'), await counting('other')];
  await admin.createQueue({ group: 'queue', topics: [queue.input] });
  await admin.alterGroupOffsets('other', [{ topic: queue.input.name, partition: 0, offset: 0 }]);
  for (const { define } of [queue, other]) await define().reset(client);
  expect((await admin.describeGroups(['queue', 'other'])).map(({ error }) => error)).toEqual([undefined, undefined]);
});

test('each failed run of a repeating job keeps its own time, also when it fails again', async () => {
  const [jobs, target] = [scheduler('cron', { partitions: 1 }), topic('cron-target', codecs)];
  await jobs.createTopics(client);
  await jobs.schedule(producer, { id: 'id', cron: '* * * * * *', record: { topic: target, key: 'a', value: 1 } });
  const failed = () => cluster.records('cron.failed');
  const redrive = async () => (await client.planRedrive('cron.failed', { to: 'cron.requests' })).execute();
  const first = start(jobs);
  await expect.poll(async () => (await failed()).length).toBeGreaterThan(1);
  await first.stop();
  const { length } = await failed();
  await jobs.cancel(producer, 'id');
  await redrive();
  const second = start(jobs);
  await expect.poll(failed).toHaveLength(2 * length);
  await second.stop();
  expect((await failed()).at(-1)!.headers.filter(([name]) => name === 'x-step')).toHaveLength(1);
  await admin.createTopic({ ...target, partitions: 1 });
  await redrive();
  start(jobs);
  await expect.poll(() => cluster.records(target)).toHaveLength(length);
  expect(new Set((await cluster.records(target)).map((record) => record.header('moldau.job.due'))).size).toBe(length);
});

test('a table never mixes the rows of a deleted topic with those of its successor', async () => {
  const rows = topic('replaced-rows', codecs);
  const create = async (key: string) => {
    await admin.createTopic({ ...rows, partitions: 1, configs: { 'cleanup.policy': 'compact' } });
    await (await cluster.client()).producer().send({ topic: rows, key, value: 1 });
  };
  await create('old');
  await using table = await openTable(client, rows);
  await admin.deleteTopics([rows]);
  await create('new');
  const seen = new Set<unknown>();
  await vi.waitFor(() => expect(() => seen.add(table.get('new'))).toThrow('open it again'), 20_000);
  expect(seen).not.toContain(1);
});

test('unfit topics are named before a record is read', async () => {
  const { input, define } = await counting('unfit');
  await expect(start(define(), { deadLetterTopic: 'absent' }).done).rejects.toThrow('absent, which does not exist');
  await admin.createTopics([
    { name: 'unfit.count.changelog', partitions: 2 },
    { name: 'three', partitions: 3 },
  ]);
  await expect(start(define()).done).rejects.toThrow('has cleanup.policy=delete');
  const joined = topology('joined');
  joined.stream(input).joinTable('both', topic('three', codecs), sum.add);
  await expect(start(joined).done).rejects.toThrow(/unfit-in has 2 and three has 3 partitions.*keyBy/);
});

test('a failing record ends the run after the earlier ones, or becomes a dead letter', async () => {
  const { input, output, define, send } = await counting('failing', 1);
  await admin.createTopic({ name: 'failing-letters' });
  await send();
  await producer.send({ topic: input.name, key: 'a', value: 'one' });
  await send();
  await expect(start(define()).done).rejects.toMatchObject({ record: { topic: input.name, partition: 0, offset: 6 } });
  await expect.poll(() => lines(output)).toEqual(counts(1));
  start(define(), { deadLetterTopic: 'failing-letters' });
  await expect.poll(() => lines(output)).toEqual(counts(2));
  await expect.poll(() => lines(topic('failing-letters'))).toEqual(['aone']);
});

test('the last window of idle inputs closes, and the repartition topic is purged', async () => {
  const { input, output } = await counting('idle', 3);
  await admin.createTopic({ name: 'idle-small', partitions: 1 });
  await producer.sendMany(keys.map((key) => ({ topic: input, key, value: 1, timestamp: 1000 })));
  const app = topology('idle');
  app
    .stream(input)
    .merge(app.stream(topic('idle-small', codecs)))
    .keyBy('all', () => 'all', codecs)
    .window('second', { ...sum, sizeMs: 500 })
    .map(({ value }) => value)
    .to(output);
  start(app, { idleMs: 300 });
  await expect.poll(() => lines(output)).toEqual(['all6']);
  expect(app.status().tasks[0]).toMatchObject({ heldBy: expect.stringMatching(/^idle-in-\d$/) });
  const logStart = { topic: 'idle.all.repartition', partition: 0, at: 'beginning' } as const;
  await expect.poll(async () => (await admin.listOffsets([logStart]))[0]!.offset).toBeGreaterThan(0);
});

test('a process that has lost its task cannot commit the output of a timer', async () => {
  const { input, output } = await counting('zombie', 1);
  const [isStuck, mayContinue] = [Promise.withResolvers<void>(), Promise.withResolvers<number>()];
  const define = (call: () => Promise<number>) => {
    const app = topology('zombie');
    app
      .stream(input)
      .process('delay', {
        state: codecs.value,
        clock: 'wall',
        handle: (state) => ({ state, timerAt: Date.now() + 500 }),
        onTimer: ({ state }) => ({ state: null, output: [state] }),
      })
      .to({ ...output, value: { ...codecs.value, encode: () => call().then(String) } });
    return app;
  };
  const hang = () => {
    isStuck.resolve();
    return mayContinue.promise;
  };
  const zombie = start(define(hang), {}, await cluster.client({ maxPollIntervalMs: 1000 }));
  await producer.send({ topic: input, key: 'a', value: 1 });
  await isStuck.promise;
  const successor = start(
    define(async () => 2),
    { stateDir: join(folder, 'successor') },
  );
  await expect.poll(() => lines(output)).toEqual(['a2']);
  mayContinue.resolve(1);
  await successor.stop();
  await producer.send({ topic: input, key: 'b', value: 1 });
  await expect.poll(() => lines(output)).toEqual(['a2', 'b1']);
  await zombie.stop();
});

test('a table has the committed values, and follows its topic', async () => {
  const prices = topic('prices', { key: text, value: nullable(codecs.value) });
  await admin.createTopic({ ...prices, partitions: 2, configs: { 'cleanup.policy': 'compact' } });
  const writer = client.producer({ transactionalId: 'prices' });
  await writer.transaction((tx) => keys.map((key, value) => tx.send({ topic: prices, key, value })));
  const aborted = writer.transaction((tx) =>
    tx.send({ topic: prices, key: 'b', value: 9 }).then(() => Promise.reject(1)),
  );
  await expect(aborted).rejects.toBe(1);
  for (const [index, stateDir] of [undefined, folder, folder].entries()) {
    const table = await openTable(client, prices, { stateDir });
    expect([...table.entries()].sort()).toEqual(keys.map((key, value) => [key, value]).slice(index));
    await producer.send({ topic: prices, key: keys[index]!, value: null });
    await expect.poll(() => table.get(keys[index]!)).toBeUndefined();
    await table.close();
    expect(() => table.get('f')).toThrow('it is closed');
  }
});

test('a scheduler reads its backlog before it writes, and a job for a missing topic is a dead letter', async () => {
  const { output } = await counting('due');
  const jobs = scheduler('jobs', { partitions: 1 });
  await jobs.createTopics(client);
  const record = { topic: output, key: 'a', value: 1 };
  for (const id of keys) await jobs.schedule(producer, { id, delayMs: 0, record });
  await client
    .producer({ transactionalId: 'cancel' })
    .transaction((tx) => Promise.all(keys.map((id) => jobs.cancel(tx, id))));
  await jobs.schedule(producer, { id: 'nowhere', delayMs: 0, record: { topic: 'absent', value: '' } });
  const at = Date.now() + 1500;
  await jobs.schedule(producer, { id: 'later', at, record: { ...record, key: 'later' } });
  start(jobs);
  await expect.poll(() => lines(output)).toEqual(['later1']);
  expect((await cluster.records(output))[0]!.timestamp).toBeGreaterThanOrEqual(at);
  await expect.poll(async () => (await cluster.records('jobs.failed')).map(({ key }) => `${key}`)).toEqual(['nowhere']);
});

test('a cancellation counts even behind an open transaction, and with any partitioner', async () => {
  const { output } = await counting('canceled');
  const jobs = scheduler('canceling', { partitions: 2 });
  await jobs.createTopics(client);
  const rotating = client.producer({ partitioner: 'round-robin' });
  const record = { topic: output, key: 'a', value: 1 };
  await jobs.schedule(rotating, { id: 'id', delayMs: 0, record });
  await client.producer({ transactionalId: 'open' }).transaction(async (tx) => {
    await jobs.cancel(tx, 'id');
    await jobs.schedule(rotating, { id: 'id', delayMs: 0, record: { ...record, key: 'replaced' } });
    start(jobs);
    await expect.poll(() => jobs.status().processed).toBe(1);
  });
  await expect.poll(() => lines(output)).toEqual(['replaced1']);
});

test('slow retries keep the task, and an output with too old a time is a dead letter', async () => {
  const { input, output } = await counting('slow', 1);
  await admin.createTopic({ name: 'slow-letters' });
  await admin.alterConfigs(
    { type: 'topic', name: output.name },
    { set: { 'message.timestamp.before.max.ms': '3600000' } },
  );
  await producer.sendMany([1000, Date.now()].map((timestamp, value) => ({ topic: input, key: 'a', value, timestamp })));
  const app = topology('slow');
  const options = { concurrency: 2, retries: 1, backoff: { initialMs: 3000 } };
  app
    .stream(input)
    .mapAsync((value, { attempt }) => (attempt === 1 ? Promise.reject(new Error('busy')) : value), options)
    .to(output);
  start(app, { deadLetterTopic: 'slow-letters' }, await cluster.client({ maxPollIntervalMs: 1500 }));
  await expect.poll(() => lines(output)).toEqual(['a1']);
  await expect.poll(() => lines(topic('slow-letters'))).toEqual(['a0']);
});

test.each(['moldau', 'kafka'] as const)(
  'a stream from the end gets all of a transaction that is open at its start (%s)',
  async (protocol) => {
    const { input, output } = await counting(`end-${protocol}`, 1);
    const app = topology(`end-${protocol}`);
    app.stream(input, { from: 'end' }).to(output);
    await producer.send({ topic: input, key: 'earlier', value: 0 });
    await client.producer({ transactionalId: `end-${protocol}` }).transaction(async (tx) => {
      await tx.send({ topic: input, key: 'a', value: 1 });
      start(app, {}, await cluster.client({ protocol }));
      await expect.poll(() => runningTasks(app)).toBe(1);
      await tx.send({ topic: input, key: 'a', value: 2 });
    });
    await expect.poll(() => lines(output)).toContain('a2');
    expect(await lines(output)).toEqual(['a1', 'a2']);
  },
);

test('jobs fail alone if their topics reject the current time', async () => {
  const { output } = await counting('timely', 1);
  const strict = ['strict-1', 'strict-2'];
  await admin.createTopics(strict.map((name) => ({ name, configs: { 'message.timestamp.before.max.ms': '0' } })));
  const jobs = scheduler('timely', { partitions: 1 });
  await jobs.createTopics(client);
  for (const id of strict) await jobs.schedule(producer, { id, delayMs: 0, record: { topic: id, value: '' } });
  await jobs.schedule(producer, { id: 'valid', delayMs: 0, record: { topic: output, key: 'a', value: 1 } });
  const { done } = start(jobs);
  await Promise.race([done, expect.poll(() => lines(output)).toEqual(['a1'])]);
  // A topic accepts a job that arrives within the same millisecond.
  const settled = () => Promise.all(['timely.failed', ...strict].map((name) => cluster.records(name)));
  await expect.poll(async () => (await settled()).flat()).toHaveLength(2);
});

test('a topology does not start over where its group has offsets', async () => {
  const { input, define } = await counting('taken', 1);
  await admin.alterGroupOffsets('taken', [{ topic: input, partition: 0, offset: 0 }]);
  await expect(start(define()).done).rejects.toThrow('but taken.tasks has none');
});

test('a timer of the wall clock after keyBy waits for the input before it', async () => {
  const { input, output } = await counting('deadline', 1);
  const app = topology('deadline');
  app
    .stream(input)
    .keyBy('all', () => 'all')
    .process('sum', {
      state: codecs.value,
      clock: 'wall',
      handle: (value, { state = 0, time, timerAt = time }) => ({ state: state + value, timerAt }),
      onTimer: ({ state }) => ({ state: null, output: [state] }),
    })
    .to(output);
  await producer.send({ topic: input, key: 'a', value: 1 });
  await client.producer({ transactionalId: 'holding' }).transaction(async (tx) => {
    await tx.send({ topic: input, key: 'a', value: 2 });
    start(app);
    await expect.poll(() => lines(topic('deadline.sum.changelog')).catch(() => [])).toEqual(['all1']);
  });
  await expect.poll(() => lines(output)).toEqual(['all3']);
});

test("an output above the producer's maxRequestSize is a dead letter", async () => {
  const { input, output, send } = await counting('request-size');
  await admin.createTopic({ name: 'request-size-failed' });
  const app = topology('request-size');
  app
    .stream(input)
    .map((_, { key }) => '1'.repeat(key === 'c' ? 400_000 : 1))
    .to(topic(output.name, { key: text, value: text }));
  start(app, { deadLetterTopic: 'request-size-failed', producer: { maxRequestSize: 300_000 } });
  await send();
  await expect.poll(() => app.status()).toMatchObject({ processed: 6, deadLetters: 1 });
});
