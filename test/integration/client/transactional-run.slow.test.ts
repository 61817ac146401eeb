import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type ConsumerOptions,
  type ConsumerRecord,
  json,
  NonRetriableError,
  type RunTransaction,
  text,
  topic,
} from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { methods } from '../../../packages/rpc/src/index.ts';
import { quickRemoval } from '../../kit/client-protocol.ts';
import { connectThrough } from '../../kit/load/disturbed-client.ts';
import { until } from '../../kit/until.ts';
import { INPUT, type PipelineOptions, startPipeline } from './pipeline.ts';

const without = (...values: string[]) => INPUT.filter((value) => !values.includes(value));
const never = () => new Promise<void>(() => {});

let cluster: TestCluster;
beforeAll(async () => {
  const settings = { ...quickRemoval(), 'offsets.topic.num.partitions': 1 };
  cluster = await startCluster({ brokers: 1, settings: { ...settings, 'transaction.state.log.num.partitions': 1 } });
});
afterAll(() => cluster.stop());

const start = (options?: PipelineOptions) => startPipeline(cluster, options);

describe.each(['handle', 'handleBatch'])('with %s', (kind) => {
  /** Adapts one function to either kind of handler. */
  const handler = (work: (records: ConsumerRecord[], tx: RunTransaction, signal: () => AbortSignal) => unknown) =>
    (kind === 'handle'
      ? {
          handle: (record: ConsumerRecord, context: { tx: RunTransaction; signal: AbortSignal }) =>
            work([record], context.tx, () => context.signal),
        }
      : {
          handleBatch: (records: ConsumerRecord[], tx: RunTransaction, context: { signal: AbortSignal }) =>
            work(records, tx, () => context.signal),
        }) as { handle: () => unknown };
  const has = (records: ConsumerRecord[], wanted: string) => records.some(({ value }) => String(value) === wanted);

  test('failed attempts leave no output, and each record has one output or one dead letter', async () => {
    const { join, copy, results, options } = await start();
    let failures = 0;
    const consumer = join();
    const events: string[] = [];
    consumer.on('deadLetter', ({ record, attempts }) => events.push(`${record.value} after ${attempts}`));
    const work = handler(async (records, tx) => {
      copy(tx, ...records);
      await sleep(15);
      if (has(records, '1')) throw new NonRetriableError('poison');
      if (has(records, '6') || (has(records, '3') && failures++ < 2)) throw new Error('down');
    });
    void consumer.run({ ...options, ...work, retries: 2, backoff: { initialMs: 10 } });
    expect(await results()).toEqual([without('1', '6'), ['1', '6']]);
    await expect.poll(() => events).toEqual(['1 after 1', '6 after 3']);
  });

  test('a handler that outlives its timeout adds nothing, although it ends during its retry', async () => {
    const { join, copy, results, options, output } = await start({ input: ['0'] });
    const [retried, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    let calls = 0;
    const work = handler(async (records, tx) => {
      if (++calls === 1) {
        await retried.promise;
        tx.send({ topic: output, value: 'from the first attempt' });
        return ended.resolve();
      }
      copy(tx, ...records);
      retried.resolve();
      await ended.promise;
    });
    void join().run({ ...options, ...work, retries: 1, timeoutMs: 100 });
    expect(await results()).toEqual([['0'], []]);
  });

  test('without a dead-letter topic it commits the records before the failing one, and a second run continues', async () => {
    const { join, copy, results, options } = await start();
    const { transactionalId } = options;
    const consumer = join();
    const failing = handler((records, tx) => {
      copy(tx, ...records);
      if (has(records, '5')) throw new Error('down');
    });
    const running = consumer.run({ transactionalId, retries: 1, backoff: { initialMs: 1 }, ...failing });
    await expect(running).rejects.toMatchObject({ message: 'down', record: { offset: 5 } });
    expect(await results(5)).toEqual([INPUT.slice(0, 5), []]);
    void consumer.run({ transactionalId, ...handler((records, tx) => copy(tx, ...records)) });
    expect(await results()).toEqual([INPUT, []]);
  });

  test('an output that the broker rejects makes a dead letter of its own record only', async () => {
    const { join, results, options, output } = await start({ configs: { 'max.message.bytes': '2000' } });
    const work = handler((records, tx) => {
      for (const { value } of records)
        tx.send({ topic: output, value: String(value) === '2' ? randomBytes(3000) : value });
    });
    void join().run({ ...options, ...work });
    expect(await results()).toEqual([without('2'), ['2']]);
  });

  test('earlier results are committed while a record waits for its retry', async () => {
    const { join, copy, results, options } = await start();
    const work = handler((records, tx) =>
      has(records, '4') ? Promise.reject(new Error('down')) : copy(tx, ...records),
    );
    void join().run({ ...options, ...work, retries: 1, backoff: { initialMs: 600_000 } });
    expect(await results(4)).toEqual([INPUT.slice(0, 4), []]);
  });

  test('a close that runs out of time commits nothing of the interrupted handler', async () => {
    const { join, copy, results, options } = await start({ input: ['0'] });
    const began = Promise.withResolvers<void>();
    const consumer = join();
    const work = handler(async (_, tx, signal) => {
      tx.send({ topic: options.deadLetterTopic, value: 'half of the work' });
      began.resolve();
      await new Promise((resolve) => signal().addEventListener('abort', resolve));
    });
    const running = consumer.run({ ...options, ...work });
    await began.promise;
    await Promise.all([consumer.close({ timeoutMs: 400 }), running]);
    void join().run({ ...options, ...handler((records, tx) => copy(tx, ...records)) });
    expect(await results()).toEqual([['0'], []]);
  });
});

test('an undecodable record and an invalid output become dead letters with the bytes of their input', async () => {
  const { client, name, subscription, results, options, output } = await start({ input: ['1', '{', '"a"', '4'] });
  const slowText = { ...text, encode: async (...given: Parameters<typeof text.encode>) => text.encode(...given) };
  const strings = topic(output, { value: slowText });
  void client.consumer({ ...subscription, topics: [topic(name, { value: json<number | string>() })] }).run({
    ...options,
    retries: 3,
    handleBatch(records, tx) {
      for (const { value } of records) tx.send({ topic: strings, value: value === 'a' ? (7 as never) : String(value) });
    },
  });
  expect(await results()).toEqual([
    ['1', '4'],
    ['{', '"a"'],
  ]);
});

test('a dead letter that is too large is written without its value', async () => {
  const input = ['0', randomBytes(3000), '2'];
  const { join, copy, results, options, letters } = await start({ input, configs: { 'max.message.bytes': '2000' } });
  void join().run({
    ...options,
    handle: (record, { tx }) => (record.offset === 1 ? Promise.reject(new Error('no')) : copy(tx, record)),
  });
  expect(await results()).toEqual([['0', '2'], ['']]);
  expect((await cluster.records(topic(letters)))[0]!.header('x-omitted')).toBe('value');
});

test('a large dead letter keeps its value if the producer compresses', async () => {
  const input = ['a'.repeat(3000)];
  const { join, results, options } = await start({ input, configs: { 'max.message.bytes': '2000' } });
  void join().run({ ...options, producer: { compressionType: 'zstd' }, handle: () => Promise.reject(new Error('no')) });
  expect(await results()).toEqual([[], input]);
});

test('a signal ends the run after the record in progress, and a handler may reuse its buffer', async () => {
  const { join, results, options, output } = await start();
  const ending = new AbortController();
  const scratch = Buffer.alloc(1);
  const consumer = join();
  await consumer.run({
    ...options,
    signal: ending.signal,
    handle({ value, offset }, { tx }) {
      tx.send({ topic: output, value: scratch.fill(value!) });
      if (offset === 2) ending.abort();
    },
  });
  await consumer.close();
  expect(await results(3)).toEqual([['0', '1', '2'], []]);
});

test('a handler may reuse its buffers while an async codec works', async () => {
  const { join, results, options, output } = await start();
  const slow = { encode: async (value: Buffer) => await sleep(1, value), decode: (content: Buffer) => content };
  const copies = topic(output, { value: slow });
  const scratch = Buffer.alloc(1);
  void join().run({
    ...options,
    handleBatch(records, tx) {
      for (const { value } of records)
        tx.send({ topic: copies, key: scratch.fill(value!), value: scratch, headers: { scratch } });
    },
  });
  expect(await results()).toEqual([INPUT, []]);
  const written = await cluster.records(topic(output));
  expect(written.map(({ key, header }) => `${key}${header('scratch')}`)).toEqual(INPUT.map((value) => value + value));
});

test('pause stops the handlers within a poll, and resume continues at the next record', async () => {
  const { join, copy, results, options } = await start();
  const consumer = join();
  void consumer.run({
    ...options,
    handle(record, { tx }) {
      copy(tx, record);
      if (record.offset === 1) consumer.pause();
    },
  });
  expect(await results(2)).toEqual([['0', '1'], []]);
  consumer.resume();
  expect(await results()).toEqual([INPUT, []]);
});

test('a run that began at the log end and fails at its first record is continued there, without auto-commit', async () => {
  const { client, name, join, copy, committed, results, options } = await start({ input: ['old'] });
  const { transactionalId } = options;
  const own = { from: 'end', enableAutoCommit: false } as const;
  const consumer = join(own);
  const running = consumer.run({ transactionalId, handle: () => Promise.reject(new Error('down')) });
  await until('the position is known', () => consumer.position({ topic: name, partition: 0 }) === 1);
  await Promise.all([expect(running).rejects.toThrow('down'), client.producer().send({ topic: name, value: 'new' })]);
  await consumer.close();
  expect(await committed()).toBe(1);
  void join(own).run({ transactionalId, handle: (record, { tx }) => copy(tx, record) });
  expect(await results(2)).toEqual([['new'], []]);
});

test('members that join and leave during the work neither lose nor repeat a record', async () => {
  const input = Array.from({ length: 400 }, (_, index) => String(index));
  const { name, join, copy, results, options } = await start({ input, partitions: 4 });
  const handled = [0, 0, 0];
  const member = (id: number) => {
    const consumer = join({ maxPollRecords: 30 });
    const handle = (record: ConsumerRecord, { tx }: { tx: RunTransaction }) => {
      handled[id]!++;
      copy(tx, record);
      return sleep(handled[2]! > 0 ? 0 : 20);
    };
    void consumer.run({ ...options, transactionalId: `${name}/${id}`, handle });
    return until(`member ${id} works`, () => handled[id]! > 5).then(() => consumer);
  };
  const first = await member(0);
  await member(1);
  await Promise.all([first.close(), member(2)]);
  const [output, letters] = await results();
  expect([output.toSorted(), letters]).toEqual([input.toSorted(), []]);
});

test('a member whose handler hangs leaves its group, and its late output is not written', async () => {
  const { name, join, copy, results, options } = await start({ input: ['0'] });
  const released = Promise.withResolvers<void>();
  const running = join({ maxPollIntervalMs: 300 }).run({
    ...options,
    handle: (record, { tx }) => released.promise.then(() => copy(tx, record)),
  });
  await expect(running).rejects.toThrow('no handler returned');
  void join().run({
    ...options,
    transactionalId: `${name}/2`,
    handle(record, { tx }) {
      released.resolve();
      copy(tx, record);
    },
  });
  expect(await results()).toEqual([['0'], []]);
});

test.each(['request', 'response'])('it continues by itself when the %s of a commit is lost', async (lost) => {
  const { join, copy, results, options } = await start();
  let isLosing = true;
  const client = connectThrough(cluster.bootstrap, (stream, method) => {
    if (!isLosing || method !== methods.Transactions.End.path) return stream;
    if (lost === 'request') return Object.assign(stream, { send: () => true, end() {} });
    const receive = stream.receive.bind(stream);
    return Object.assign(stream, { receive: () => receive({ message() {}, closed() {} }) });
  });
  const consumer = join({ maxPollRecords: 4 }, client);
  const errors: string[] = [];
  const reported: number[] = [];
  consumer.on('deadLetter', ({ record }) => reported.push(record.offset));
  consumer.on('commitFailed', ({ error }) => {
    errors.push(error.message);
    isLosing = !error.message.includes('is unknown');
  });
  void consumer.run({
    ...options,
    producer: { requestTimeoutMs: 500, defaultApiTimeoutMs: 500 },
    handle: (record, { tx }) => (record.offset === 1 ? Promise.reject(new Error('no')) : copy(tx, record)),
  });
  expect(await results()).toEqual([without('1'), ['1']]);
  expect(errors).toContainEqual(expect.stringContaining('is unknown'));
  expect(reported).toEqual([1]);
});

test('a transaction that exceeds its timeout is repeated with fewer records', async () => {
  const { join, copy, results, options } = await start();
  /** As under a quota, an acknowledgement takes longer the more records the transaction has. */
  let delayMs = 0;
  const client = connectThrough(cluster.bootstrap, (stream, method) => {
    if (method !== methods.Data.Produce.path) return stream;
    const receive = stream.receive.bind(stream);
    const receiveLate: typeof receive = (receiver) =>
      receive({
        message: (...message) => void sleep(delayMs).then(() => receiver.message(...message)),
        closed: (...reason) => receiver.closed(...reason),
      });
    return Object.assign(stream, { receive: receiveLate });
  });
  const sizes: number[] = [];
  void join({}, client).run({
    ...options,
    producer: { transactionTimeoutMs: 1500 },
    handleBatch(records, tx) {
      sizes.push(records.length);
      delayMs = records.length > 4 ? 2500 : 0;
      copy(tx, ...records);
    },
  });
  expect(await results()).toEqual([INPUT, []]);
  expect(sizes.slice(0, 2)).toEqual([8, 4]);
});

test.each([
  ['a missing output topic', 'UNKNOWN_TOPIC_OR_PARTITION'],
  ['another producer with its id', 'PRODUCER_FENCED'],
  ['commit() in a handler', 'INVALID_REQUEST'],
])('%s ends the run, and nothing is committed', async (fault, error) => {
  const { client, join, results, options, output } = await start({ input: ['0'] });
  const consumer = join();
  const running = consumer.run({
    ...options,
    async handle(_, { tx }) {
      tx.send({ topic: fault === 'a missing output topic' ? 'missing' : output, value: 'a' });
      if (fault === 'commit() in a handler') await consumer.commit();
      if (error === 'PRODUCER_FENCED')
        await client.producer({ transactionalId: options.transactionalId }).transaction(() => {});
    },
  });
  await expect(running).rejects.toMatchObject({ error });
  await consumer.close();
  expect(await results(0)).toEqual([[], []]);
});

test('an output for a missing partition ends the run, and the error names its input', async () => {
  const { join, options, output } = await start();
  const running = join().run({
    ...options,
    handle: ({ offset, value }, { tx }) => tx.send({ topic: output, partition: offset === 5 ? 99 : 0, value }),
  });
  await expect(running).rejects.toThrow(/the output for offset 5 of run-\d+-0.*partition 99/s);
});

test('it needs a group that reads committed records', async () => {
  const { client, name, join, options } = await start();
  expect(() => client.consumer({ topics: [name] }).run({ ...options, handle: never })).toThrow('without a group');
  expect(() => join({ isolation: 'read_uncommitted' }).run({ ...options, handle: never })).toThrow('aborted records');
});

test('a plain transaction takes typed records, waits for an async codec, and aborts on an invalid value', async () => {
  const { client, name, subscription, results, output } = await start({ input: ['1', '2'] });
  const encode = (...given: Parameters<typeof text.encode>) => sleep(20).then(() => text.encode(...given));
  const strings = topic(output, { value: { ...text, encode } });
  const consumer = client.consumer({ ...subscription, topics: [topic(name, { value: json<number>() })] });
  const producer = client.producer({ transactionalId: `${name}/1` });
  const copyAs = async (convert: (value: number) => string) => {
    const records = await consumer.poll();
    await producer.transaction((tx) => {
      for (const { value } of records) tx.send({ topic: strings, value: convert(value) });
      tx.commit(consumer, records);
    });
  };
  await expect(copyAs((value) => (value === 2 ? (value as never) : 'aborted'))).rejects.toThrow('expected a string');
  await copyAs(String);
  expect(await results()).toEqual([['1', '2'], []]);
  expect((await cluster.records(strings)).map(({ value }) => value)).toEqual(['1', '2']);
});

test("outputs that fit the topic's max.message.bytes are written, although batch.size exceeds it", async () => {
  const { join, results, options, output } = await start({
    input: ['0', '1', '2'],
    configs: { 'max.message.bytes': '10000' },
  });
  const outputsOf = (input: unknown) => Array.from({ length: 100 }, (_, at) => `${input} ${at}`.padEnd(1000));
  void join().run({
    ...options,
    handle: (record, { tx }) => {
      for (const value of outputsOf(record.value)) tx.send({ topic: output, value });
    },
  });
  const [outputs, letters] = await results();
  expect(letters).toEqual([]);
  expect(outputs).toEqual([0, 1, 2].flatMap(outputsOf));
});

describe('when the topic is created again before the offsets of its last records are committed', () => {
  const fresh = Array.from({ length: 12 }, (_, index) => `new ${index}`);

  /** `recreate` resolves when the consumer has moved to the beginning of the new topic. */
  async function startRecreating(own: (name: string) => Partial<ConsumerOptions> = (name) => ({ topics: [name] })) {
    const pipeline = await start();
    const { name, client, subscription } = pipeline;
    const consumer = client.consumer({ ...subscription, enableAutoCommit: false, ...own(name) });
    const recreate = async () => {
      await client.admin.deleteTopics([name]);
      await client.admin.createTopic({ name });
      await (await cluster.client()).producer().sendMany(fresh.map((value) => ({ topic: name, value })));
      await until('the consumer has seen the new topic', () => consumer.position({ topic: name, partition: 0 }) === 0);
    };
    // An earlier transaction may have committed the records before the last one.
    const newOutputs = async () => (await pipeline.results(12))[0].filter((value) => !without('7').includes(value));
    return { ...pipeline, consumer, recreate, newOutputs };
  }

  test.for([
    ['a member', undefined],
    ['a consumer of named partitions', (topic: string) => ({ assignments: [{ topic, partition: 0 }] })],
  ] as const)('the run of %s processes all of the new topic', async ([, own]) => {
    const { consumer, recreate, newOutputs, options, copy } = await startRecreating(own);
    void consumer.run({
      ...options,
      handle: async (record, { tx }) => {
        if (String(record.value) === '7') await recreate();
        copy(tx, record);
      },
    });
    expect(await newOutputs()).toEqual(fresh);
  });

  test('the next run skips no record of the new topic', async () => {
    const { consumer, join, recreate, newOutputs, options, copy } = await startRecreating();
    const stop = new AbortController();
    await consumer.run({
      ...options,
      signal: stop.signal,
      handle: async (record, { tx }) => {
        copy(tx, record);
        if (String(record.value) !== '7') return;
        await recreate();
        stop.abort();
      },
    });
    await consumer.close();
    void join().run({ ...options, handle: (record, { tx }) => copy(tx, record) });
    expect(await newOutputs()).toEqual(fresh);
  });

  test('tx.commit aborts the transaction, and the loop continues with all of the new topic', async () => {
    const { name, client, consumer, recreate, newOutputs, committed, options, output } = await startRecreating();
    const producer = client.producer({ transactionalId: options.transactionalId });
    const errors: Error[] = [];
    for await (const records of consumer.batches()) {
      if (String(records.at(-1)!.value) === '7') await recreate();
      await producer
        .transaction((tx) => {
          for (const { value } of records) void tx.send({ topic: output, value });
          tx.commit(consumer, records);
        })
        .catch((error) => errors.push(error));
      if (String(records.at(-1)!.value) === fresh.at(-1) && (await committed()) === 12) break;
    }
    expect(errors[0]).toMatchObject({ error: 'TRANSACTION_ABORTABLE', message: expect.stringContaining('deleted') });
    expect(await newOutputs()).toEqual(fresh);
    const partition = { topic: name, partition: 0 };
    expect(await consumer.committed([partition, partition])).toEqual([12, 12]);
  });
});

test('a run of named partitions that fails at its first record has committed where it began', async () => {
  const client = await cluster.client();
  const name = `named-${randomBytes(4).toString('hex')}`;
  await client.admin.createTopic({ name, partitions: 1 });
  await client.producer().sendMany(['a', 'b'].map((value) => ({ topic: name, value })));
  const consumer = client.consumer({ group: name, assignments: [{ topic: name, partition: 0 }], from: 'beginning' });
  const handle = () => Promise.reject(new NonRetriableError('poison'));
  await expect(consumer.run({ transactionalId: name, handle })).rejects.toThrow('poison');
  await consumer.close();
  await expect.poll(async () => (await client.admin.groupOffsets(name))[0]?.offset).toBe(0);
});
