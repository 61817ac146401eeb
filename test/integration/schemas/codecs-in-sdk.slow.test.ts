// The codecs of `moldau/schemas` in each part of the SDK that uses codecs.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { bytes, json, nullable, type Topic, text, topic } from '@moldau/client';
import { openTable, scheduler, testDriver, topology } from '@moldau/processing';
import { schemaRegistry } from '@moldau/schemas';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { PASSWORD, SECURED, userOf } from '../../kit/plain-users.ts';
import { startProxy } from './codec-proxy.ts';

const cluster = await startCluster({ brokers: 1, schemaRegistry: true });
afterAll(() => cluster.stop());
const url = cluster.schemaRegistryUrl;
const client = await cluster.client();
const producer = client.producer();
const schemas = schemaRegistry({ url });
const ints = (name: string, at = url, id: 'prefix' | 'header' = 'prefix') =>
  topic(name, { key: text, value: schemaRegistry({ url: at, retryTimeoutMs: 0 }).avro<number>('int', { id }) });
const valuesOf = async (from: Topic) => (await cluster.records(from)).map(({ value }) => value);
const create = (...names: string[]) => client.admin.createTopics(names.map((name) => ({ name, partitions: 1 })));

interface Reading {
  readonly handle: (record: { value: unknown }) => void;
  readonly deadLetterTopic: string;
  readonly timeoutMs: number;
}

const groupOf = (from: Topic, signal: AbortSignal) =>
  client.consumer({ group: from.name, topics: [from], from: 'beginning', signal });

async function queueOf(from: Topic, signal: AbortSignal, deadLetterTopic: string) {
  await client.admin.createQueue({
    group: from.name,
    topics: [from],
    maxAttempts: 2,
    deadLetterTopic,
    backoff: { initialMs: 1 },
  });
  return client.queue({ group: from.name, topics: [from], signal });
}

const readers: Record<string, (from: Topic, signal: AbortSignal, reading: Reading) => Promise<void>> = {
  async run(from, signal, reading) {
    await using consumer = groupOf(from, signal);
    await consumer.run({ ...reading, retries: 1 });
  },
  async transactions(from, signal, reading) {
    await using consumer = groupOf(from, signal);
    await consumer.run({ ...reading, transactionalId: from.name });
  },
  async stream(from, signal, { handle, deadLetterTopic }) {
    await using consumer = groupOf(from, signal);
    await consumer
      .stream({ onUndecodable: ({ raw }) => producer.send({ topic: deadLetterTopic, value: raw.value }) })
      .forEach(handle);
  },
  async queue(from, signal, { deadLetterTopic, ...reading }) {
    await using queue = await queueOf(from, signal, deadLetterTopic);
    await queue.run(reading);
  },
  async jobs(from, signal, { handle, deadLetterTopic }) {
    await using queue = await queueOf(from, signal, deadLetterTopic);
    for await (const job of queue) await job.ack().then(() => handle(job.record));
  },
};

test.each(Object.keys(readers))(
  '%s: an unknown id gives a dead letter, but a failing registry does not',
  async (name) => {
    const deadLetterTopic = `dlq.${name}`;
    await create(name, ...(['queue', 'jobs'].includes(name) ? [] : [deadLetterTopic]));
    await producer.send({ topic: ints(name), key: 'a', value: 7 });
    const proxy = await startProxy(url);
    const stop = new AbortController();
    const handled: unknown[] = [];
    const read = (timeoutMs = 60_000) =>
      readers[name]!(ints(name, proxy.url), stop.signal, {
        deadLetterTopic,
        timeoutMs,
        handle: ({ value }) => void handled.push(value),
      });
    for (proxy.fault of [403, 404, 503]) await expect(read()).rejects.toThrow(`status ${proxy.fault}`);
    proxy.fault = 'silence';
    if (!['stream', 'jobs'].includes(name)) await expect(read(20)).rejects.toThrow("did not provide a record's schema");

    proxy.fault = undefined;
    const unknown = Buffer.of(0, 0, 1, 0, 0, 2);
    await producer.send({ topic: name, key: 'a', value: unknown });
    const reading = read();
    await expect.poll(() => valuesOf(topic(deadLetterTopic))).toEqual([unknown]);
    await expect.poll(() => handled).toEqual([7]);
    stop.abort();
    await reading;
  },
);

test.each(['run', 'transactions'])('%s: no handler starts after its timeout', async (name) => {
  const decoding = Promise.withResolvers<string>();
  const late = topic(`late-${name}`, { value: { encode: String, decode: () => decoding.promise } });
  await create(late.name);
  await producer.send({ topic: late, value: 'a' });
  const handle = vi.fn();
  const reading = readers[name]!(late, new AbortController().signal, { handle, timeoutMs: 20 } as never);
  await expect(reading).rejects.toThrow('within 20 ms');
  decoding.resolve('a');
  await setImmediate();
  expect(handle).not.toHaveBeenCalled();
});

test.each(['run', 'transactions', 'queue'])('%s: a shutdown does not wait for the registry', async (kind) => {
  const [name, deadLetterTopic] = [`closed-${kind}`, `dlq.closed-${kind}`];
  await create(name, ...(kind === 'queue' ? [] : [deadLetterTopic]));
  await producer.send({ topic: ints(name), key: 'a', value: 7 });
  const proxy = await startProxy(url);
  proxy.fault = 'silence';
  const handle = vi.fn();
  for (const at of [proxy.url, url]) {
    const stop = new AbortController();
    const value = schemaRegistry({ url: at, requestTimeoutMs: 3_600_000, retryTimeoutMs: 0 }).avro('int');
    const reading = readers[kind]!(topic(name, { value }), stop.signal, {
      handle,
      deadLetterTopic,
      timeoutMs: 200_000,
    });
    await expect.poll(() => (at === url ? handle.mock.calls : proxy.requests)).toHaveLength(1);
    stop.abort();
    await reading;
  }
});

test('a transactional run writes no dead letter while its output waits for the registry', async () => {
  await create('waits', 'dlq.waits');
  await producer.send({ topic: 'waits', value: 'a' });
  const proxy = await startProxy(url);
  proxy.fault = 'silence';
  await using consumer = client.consumer({ group: 'waits', topics: ['waits'], from: 'beginning' });
  const running = consumer.run({
    transactionalId: 'waits',
    deadLetterTopic: 'dlq.waits',
    timeoutMs: 20,
    handle: (_, { tx }) => tx.send({ topic: ints('waits', proxy.url), key: 'a', value: 1 }),
  });
  await expect(running).rejects.toThrow("did not provide a record's schema");
  expect(await cluster.records('dlq.waits')).toEqual([]);
});

test('a shutdown does not wait for the schema of an output, and its input is delivered again', async () => {
  await create('unsent');
  await producer.send({ topic: 'unsent', value: 'a' });
  const proxy = await startProxy(url);
  proxy.fault = 'silence';
  const stop = new AbortController();
  await using consumer = client.consumer({
    group: 'unsent',
    topics: ['unsent'],
    from: 'beginning',
    signal: stop.signal,
  });
  const running = consumer.run({
    transactionalId: 'unsent',
    handle: (_, { tx }) => tx.send({ topic: ints('unsent', proxy.url), key: 'a', value: 1 }),
  });
  await expect.poll(() => proxy.requests).toHaveLength(1);
  stop.abort();
  await running;
  expect((await consumer.committed([{ topic: 'unsent', partition: 0 }]))[0] ?? 0).toBe(0);
});

test('a slow refinement is not an outage of the registry', async () => {
  await create('refined', 'dlq.refined');
  await producer.send({ topic: 'refined', value: '1' });
  const slow = topic('refined', { value: schemas.json(z.number().refine(() => new Promise(() => {}))) });
  const stop = new AbortController();
  const running = readers.run!(slow, stop.signal, { handle() {}, deadLetterTopic: 'dlq.refined', timeoutMs: 20 });
  await Promise.race([running, expect.poll(() => cluster.records('dlq.refined')).toHaveLength(1)]);
  stop.abort();
  await running;
});

test('a transactional run registers its output, and its dead letters decode like its input', async () => {
  await create('in', 'out', 'failed');
  const [input, output] = [ints('in', url, 'header'), ints('out')];
  await client.producer({ transactionalId: 'writer' }).transaction(async (tx) => {
    await Promise.all([1, 2, 3].map((value) => tx.send({ topic: input, key: 'a', value })));
  });
  const stop = new AbortController();
  const running = client.consumer({ group: 'in', topics: [input], from: 'beginning', signal: stop.signal }).run({
    transactionalId: 'in',
    deadLetterTopic: ints('failed'),
    handle: ({ key, value, headers }, { tx }) => tx.send({ topic: output, key, headers, value: 3 / value }),
  });
  await expect.poll(() => valuesOf(ints('out'))).toEqual([3, 1]);
  await expect.poll(() => valuesOf(ints('failed'))).toEqual([2]);
  stop.abort();
  await running;
});

test('a user who may only describe a topic finds its schema, and others are denied', async () => {
  await using secured = await startCluster({ brokers: 1, schemaRegistry: true, settings: SECURED });
  const { admin } = await userOf(secured, 'root');
  await admin.addAcls([
    { principal: 'User:reader', resourceType: 'topic', resourceName: 'own', operation: 'describe' },
  ]);
  const context = { topic: 'own', part: 'value' as const, headers: [] };
  const codecOf = (username: string) =>
    schemaRegistry({ url: secured.schemaRegistryUrl, username, password: PASSWORD }).avro('int');
  const data = (await codecOf('root').encode(1, context)) as Buffer;
  await expect.poll(() => codecOf('reader').encode(1, context)).toEqual(data);
  expect(await codecOf('reader').decode(data, context)).toBe(1);
  await expect(codecOf('app').decode(data, context)).rejects.toThrow('TOPIC_AUTHORIZATION_FAILED');
  await expect(codecOf('unknown').decode(data, context)).rejects.toThrow('SASL_AUTHENTICATION_FAILED');
});

describe('moldau/processing', () => {
  function summing(name: string, at: string, id: 'prefix' | 'header' = 'prefix') {
    const own = schemaRegistry({ url: at, retryTimeoutMs: 0 });
    const [key, state] = [own.avro<string>('string'), own.avro<number>('double', { id })];
    const [input, sums] = [ints(`${name}-in`, at, 'header'), topic(`${name}-sums`, { key, value: state })];
    const app = topology(name);
    app
      .stream(input)
      .keyBy('all', () => 'all', { key })
      .aggregate('sum', { state, initial: () => 0, add: (sum, value) => sum + value })
      .to(sums);
    return { app, input, sums };
  }

  test("keyBy and state survive a restart, and an output drops the header of its input's schema", async () => {
    const { app, input, sums } = summing('driven', url);
    const driver = testDriver(app);
    await driver.send(input, { key: 'a', value: 1 });
    await driver.restart({ topology: summing('driven', url).app });
    await driver.send(input, { key: 'b', value: 2 });
    expect(driver.read(sums)).toMatchObject([1, 3].map((value) => ({ key: 'all', value, headers: [] })));
  });

  test('state with a header and a denied read end the run, even with a dead-letter topic', async () => {
    const send = ({ app, input }: ReturnType<typeof summing>) =>
      testDriver(app, { deadLetterTopic: 'failed' }).send(ints(input.name), { key: 'a', value: 1 });
    await expect(send(summing('headed', url, 'header'))).rejects.toThrow('writes headers');
    const proxy = await startProxy(url);
    proxy.fault = 403;
    await expect(send(summing('denied', proxy.url))).rejects.toThrow('status 403');
  });

  test('a topology waits through an outage, and a table reads its output', async () => {
    const proxy = await startProxy(url);
    proxy.fault = 503;
    const { app, input, sums } = summing('real', proxy.url);
    await create(input.name);
    await client.admin.createTopic({ name: sums.name, partitions: 1, configs: { 'cleanup.policy': 'compact' } });
    for (const value of [1, 2]) await producer.send({ topic: ints(input.name), key: 'a', value });
    const stateDir = mkdtempSync(join(tmpdir(), 'moldau-codecs-'));
    onTestFinished(() => rmSync(stateDir, { recursive: true }));
    const stop = new AbortController();
    const running = app.run(client, { stateDir, signal: stop.signal });
    await expect.poll(() => proxy.requests.length).toBeGreaterThan(2);
    proxy.fault = undefined;
    await using table = await openTable(client, summing('real', url).sums);
    expect(() => table.get('all')).toThrow('use getAsync()');
    await expect.poll(() => table.getAsync('all')).toBe(3);
    expect(table.get('all')).toBe(3);
    stop.abort();
    await running;
  });

  const keyed = (name: string, description: string, id: 'prefix' | 'header' = 'prefix') =>
    topic(name, { key: schemas.json(z.string().describe(description), { id }), value: text });

  test('a lookup in a table registers no key schema', async () => {
    await client.admin.createTopic({ name: 'rows', partitions: 1, configs: { 'cleanup.policy': 'compact' } });
    await using early = await openTable(client, keyed('rows', 'same'));
    expect(await early.getAsync('a')).toBeUndefined();
    await producer.send({ topic: keyed('rows', 'same'), key: 'a', value: 'row' });
    await expect.poll(() => early.getAsync('a')).toBe('row');
    await using other = await openTable(client, keyed('rows', 'other'));
    await expect(other.getAsync('a')).rejects.toThrow('the key schema of its producers');
    expect(await (await fetch(`${url}/subjects/rows-key/versions`)).json()).toEqual([1]);
  });

  test('a join rejects keys that different schema ids would keep apart', () => {
    const join = (left: Topic, right: Topic) => () =>
      topology('joins')
        .stream(left)
        .joinTable('rows', right, () => 1);
    expect(join(keyed('a', 'same'), keyed('b', 'other'))).toThrow('different key schemas');
    expect(join(keyed('a', 'same'), keyed('b', 'same'))).not.toThrow();
    expect(join(keyed('a', 'same', 'header'), keyed('b', 'other', 'header'))).not.toThrow();

    const plain = (key: Topic['key']) => topic('plain', { key, value: text }) as Topic;
    for (const key of [text, json(), nullable(text), nullable(json(z.string()))]) {
      expect(join(plain(key), keyed('b', 'same'))).toThrow('begin with a schema id');
      expect(join(keyed('a', 'same'), plain(key))).toThrow('begin with a schema id');
      expect(join(plain(key), keyed('b', 'same', 'header'))).not.toThrow();
    }
    // These codecs may read and write the prefix themselves.
    for (const key of [bytes, nullable(bytes), { ...text }]) expect(join(plain(key), keyed('b', 'same'))).not.toThrow();
  });

  test('a scheduled job keeps its prefix and its header', async () => {
    const mail = topic('mail', { key: schemas.json(z.string()), value: schemas.avro('long', { id: 'header' }) });
    const jobs = scheduler('later');
    const driver = testDriver(jobs);
    await jobs.schedule(driver.producer, { id: 'a', delayMs: 10, record: { topic: mail, key: 'ann', value: 200n } });
    await driver.advanceTime(2000);
    expect(driver.read(mail)).toMatchObject([{ key: 'ann', value: 200n }]);
  });
});
