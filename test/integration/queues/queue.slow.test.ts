// The SDK's queue and its admin calls, against a real broker.
import { tracingChannel } from 'node:diagnostics_channel';
import {
  type Cluster,
  type Job,
  json,
  NonRetriableError,
  type ProcessMessage,
  type Queue,
  topic,
} from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fill, lagOf, newQueue } from '../../kit/queues/scenarios.ts';
import { until } from '../../kit/until.ts';

let cluster: TestCluster;
let client: Cluster;
const logged: string[] = [];

beforeAll(async () => {
  const settings = {
    'offsets.topic.num.partitions': 1,
    'transaction.state.log.num.partitions': 1,
    'quota.window.num': 2,
  };
  cluster = await startCluster({ brokers: 1, settings });
  const log = (_: object, message: string) => logged.push(message);
  client = await cluster.client({ logger: { debug: log, info: log, warn: log, error: log } });
});
afterAll(() => cluster.stop());

async function filled(name: string, records: number, options: Parameters<typeof newQueue>[3] = {}): Promise<void> {
  await newQueue({ client }, name, 1, options);
  await fill({ client }, name, records);
}

const open = (name: string, options = {}) => client.queue({ group: name, topics: [name], ...options });
const drained = (name: string) => until(`${name} has no lag`, async () => (await lagOf({ client }, name)) === 0);
const deadLetters = async (name: string) =>
  (await cluster.records(`dlq.${name}`)).map(({ value, headers }) => ({
    value: String(value),
    ...Object.fromEntries(headers.map(([header, text]) => [header.replace('__dlq.errors.', ''), String(text)])),
  }));

/** Takes jobs, and ends the loop. */
async function take(queue: Queue, count: number): Promise<Job[]> {
  const jobs: Job[] = [];
  for await (const job of queue) if (jobs.push(job) === count) break;
  return jobs;
}

test('more workers than partitions each fill their slots, and every record runs once', async () => {
  await filled('shared', 300);
  const gate = Promise.withResolvers<void>();
  const seen: string[][] = [[], [], []];
  const queues = seen.map(() => open('shared'));
  const runs = queues.map((queue, index) =>
    queue.run({ concurrency: 4, handle: ({ value }) => seen[index]!.push(String(value)) && gate.promise }),
  );
  await until('all slots are busy', () => seen.flat().length >= 12);
  expect(seen.map(({ length }) => length)).toEqual([4, 4, 4]);
  const held = await client.admin.listInflight('shared');
  expect([held.length, new Set(held.map(({ member }) => member)).size]).toEqual([12, 3]);
  expect(await client.admin.describeQueue('shared')).toMatchObject({
    members: { length: 3 },
    partitions: [{ lag: 300, ready: 288, inflight: 12 }],
  });
  gate.resolve();
  await drained('shared');
  await Promise.all([...queues.map((queue) => queue.close()), ...runs]);
  expect([seen.flat().length, new Set(seen.flat()).size]).toEqual([300, 300]);
  expect((await client.admin.describeQueue('shared')).members).toEqual([]);
});

test('a failed job frees its slot, comes again after its delay, and ends as a dead letter with its error', async () => {
  await filled('retried', 3, { maxAttempts: 3 });
  const calls: [string, number][] = [];
  const times: number[] = [];
  const events: unknown[] = [];
  await using queue = open('retried');
  queue.on('retry', ({ attempts, delayMs }) => events.push([attempts, delayMs]));
  queue.on('deadLetter', ({ record, attempts, topic }) => events.push([record.offset, attempts, topic]));
  const running = queue.run({
    backoff: { initialMs: 150, jitter: 0 },
    handle: ({ value }, { attempt }) => {
      calls.push([String(value), attempt]);
      if (String(value) === '1') throw new NonRetriableError('never');
      if (String(value) === '0' && times.push(performance.now())) throw new Error('not now');
    },
  });
  await drained('retried');
  await queue.close();
  await running;
  expect(calls.toSorted()).toEqual([
    ['0', 1],
    ['0', 2],
    ['0', 3],
    ['1', 1],
    ['2', 1],
  ]);
  expect([times[1]! - times[0]! >= 148, times[2]! - times[1]! >= 298]).toEqual([true, true]);
  expect(new Set(events)).toEqual(
    new Set([
      [1, 150],
      [2, 300],
      [0, 3, 'dlq.retried'],
      [1, 1, 'dlq.retried'],
    ]),
  );
  expect((await deadLetters('retried')).toSorted((one, other) => one.value.localeCompare(other.value))).toMatchObject([
    {
      value: '0',
      topic: 'retried',
      offset: '0',
      group: 'retried',
      'delivery.count': '3',
      message: expect.stringContaining('not now'),
    },
    { value: '1', 'delivery.count': '1', message: expect.stringContaining('never') },
  ]);
  expect(logged).toEqual(
    expect.arrayContaining(['a job failed, and will be retried', 'a record became a dead letter']),
  );
});

test('a job that exceeds its timeout is aborted and counts as failed, even if its handler ignores the signal', async () => {
  await filled('late', 1, { maxAttempts: 2 });
  const signals: AbortSignal[] = [];
  await using queue = open('late');
  void queue.run({
    timeoutMs: 50,
    backoff: { initialMs: 0 },
    handle: (_, { signal }) => signals.push(signal) && new Promise(() => {}),
  });
  await drained('late');
  expect(signals.map(({ reason }) => reason.error)).toEqual(['REQUEST_TIMED_OUT', 'REQUEST_TIMED_OUT']);
  expect(await deadLetters('late')).toMatchObject([{ message: expect.stringContaining('within 50 ms') }]);
});

test('jobs are settled by hand, and each only once', async () => {
  await filled('manual', 3);
  await using queue = open('manual');
  const [accepted, released, rejected] = (await take(queue, 3)) as [Job, Job, Job];
  await Promise.all([accepted.ack(), released.release({ delayMs: 3_600_000 }), rejected.reject('it is odd')]);
  await accepted.ack();
  expect(() => accepted.reject()).toThrow(/reject\(\) was called after ack\(\)/);
  expect(() => released.release({ delayMs: -1 })).toThrow(/12 hours/);
  expect(() => released.release({ delayMs: '5' as never })).toThrow(/delayMs.*"5" (is |\()a string/);
  await until('only the delayed record is left', async () => (await lagOf({ client }, 'manual')) === 1);
  expect(await client.admin.describeQueue('manual')).toMatchObject({
    deadLetters: 1,
    partitions: [{ startOffset: 1, delayed: 1, ready: 0 }],
  });
  expect(await deadLetters('manual')).toMatchObject([{ value: '2', message: expect.stringContaining('it is odd') }]);
});

test('closing returns prefetched records and interrupted jobs without counting them', async () => {
  await filled('closed', 10, { maxAttempts: 2 });
  for (let round = 0; round < 3; round++) {
    const queue = open('closed', { prefetch: 20 });
    const started = Promise.withResolvers<AbortSignal>();
    const running = queue.run({
      handle: (_, { signal }) => {
        started.resolve(signal);
        return new Promise((_, reject) => closing.promise.then(reject));
      },
    });
    const closing = Promise.withResolvers<void>();
    await started.promise;
    await until('all are held', async () => (await client.admin.listInflight('closed')).length === 10);
    const closed = queue.close();
    closing.resolve();
    await Promise.all([closed, running]);
  }
  await using queue = open('closed');
  expect((await take(queue, 10)).map(({ attempt }) => attempt)).toEqual(Array(10).fill(1));
});

test('close gives up on a handler that hangs, and aborts its signal', async () => {
  await filled('hung', 1);
  const queue = open('hung');
  const started = Promise.withResolvers<AbortSignal>();
  const running = queue.run({ handle: (_, { signal }) => new Promise(() => started.resolve(signal)) });
  const signal = await started.promise;
  await Promise.all([queue.close({ timeoutMs: 200 }), running]);
  expect(signal.reason.message).toContain('close() has run out of time');
});

test('a lost lock aborts its job, and the late result does not affect the next delivery', async () => {
  await filled('lost', 1, { lockMs: 300 });
  await client.admin.alterConfigs(
    { type: 'group', name: 'lost' },
    { set: { 'share.renew.acknowledge.enable': 'false' } },
  );
  await using first = open('lost');
  const lost: string[] = [];
  first.on('lockLost', ({ error }) => lost.push(error.message));
  const [old] = (await take(first, 1)) as [Job];
  await client.admin.alterConfigs(
    { type: 'group', name: 'lost' },
    { set: { 'share.record.lock.duration.ms': '60000' } },
  );
  await until('the lock is lost', () => old.signal.aborted);
  await using second = open('lost');
  const [current] = (await take(second, 1)) as [Job];
  await expect(old.reject()).rejects.toMatchObject({ error: 'INVALID_RECORD_STATE' });
  await current.ack();
  expect([current.attempt, lost, await deadLetters('lost')]).toEqual([
    2,
    [expect.stringContaining('share.renew.acknowledge.enable')],
    [],
  ]);
});

test('a typed topic is decoded, each attempt is traced, and an undecodable record becomes a dead letter', async () => {
  const orders = topic('typed', { value: json<{ id: number }>() });
  await client.admin.createTopic({ name: 'typed', partitions: 1 });
  await client.admin.createQueue({ group: 'typed', topics: [orders] });
  await client.producer().sendMany([
    { topic: 'typed', value: '{' },
    { topic: 'typed', value: '{"id":7}' },
  ]);
  const traced: unknown[] = [];
  const start = (message: unknown) =>
    traced.push([(message as ProcessMessage).group, (message as ProcessMessage).attempt]);
  const channel = tracingChannel('moldau:process').start;
  channel.subscribe(start);
  const ids: number[] = [];
  await using queue = client.queue({ group: 'typed', topics: [orders] });
  void queue.run({ handle: ({ value }) => ids.push(value.id) });
  await drained('typed');
  channel.unsubscribe(start);
  expect([ids, traced]).toEqual([
    [7],
    [
      ['typed', 1],
      ['typed', 1],
    ],
  ]);
  expect(await deadLetters('typed')).toMatchObject([{ value: '{', message: expect.stringContaining('cannot decode') }]);
});

test('a queue skips aborted transactions, waits for open ones, and reads compressed batches', async () => {
  await filled('atomic', 0);
  const producer = client.producer({ transactionalId: 'atomic', compressionType: 'gzip' });
  const aborted = producer.transaction(async (tx) => {
    await tx.send({ topic: 'atomic', value: 'aborted' });
    throw new Error('abort');
  });
  await expect(aborted).rejects.toThrow('abort');
  const seen: string[] = [];
  await using queue = open('atomic');
  void queue.run({ handle: ({ value }) => seen.push(String(value)) });
  await producer.transaction(async (tx) => {
    await Promise.all(['a', 'b', 'c'].map((value) => tx.send({ topic: 'atomic', value })));
    await until(
      'the stall is named',
      async () => (await client.admin.describeQueue('atomic')).partitions[0]!.stall === 'open-transaction',
    );
    expect(seen).toEqual([]);
  });
  await until('the records arrive', () => seen.length === 3);
  await drained('atomic');
  expect(seen.toSorted()).toEqual(['a', 'b', 'c']);
});

test('a running worker gets the records of new partitions', async () => {
  await filled('grown', 1);
  const seen: number[] = [];
  await using queue = open('grown');
  void queue.run({ handle: ({ partition }) => seen.push(partition) });
  await until('the first record arrives', () => seen.length === 1);
  await client.admin.createPartitions('grown', 2);
  await (await cluster.client()).producer().send({ topic: 'grown', partition: 1, value: 'new' });
  await until('the second record arrives', () => seen.includes(1));
});

test('createQueue stores the start at once, and a second call keeps the progress and the settings', async () => {
  await client.admin.createTopic({ name: 'ended', partitions: 1 });
  await fill({ client }, 'ended', 5);
  await client.admin.createQueue({
    group: 'ended',
    topics: ['ended'],
    from: 'end',
    maxAttempts: 7,
    deadLetterTopic: 'dlq.other',
  });
  await fill({ client }, 'ended', 2);
  await client.admin.createQueue({ group: 'ended', topics: ['ended'] });
  expect(await client.admin.describeQueue('ended')).toMatchObject({
    maxAttempts: 7,
    deadLetterTopic: 'dlq.other',
    partitions: [{ startOffset: 5, lag: 2 }],
  });
  expect(await client.admin.listGroups({ types: ['share'] })).toContainEqual({
    group: 'ended',
    type: 'share',
    state: 'Empty',
    protocolType: 'share',
  });
});

test('run does not start without a dead-letter topic, and the records are still there when the queue has one', async () => {
  await client.admin.createTopic({ name: 'early', partitions: 1 });
  await fill({ client }, 'early', 2);
  await using queue = open('early');
  await expect(queue.run({ handle() {} })).rejects.toThrow(/no dead-letter topic.*createQueue/);
  await client.admin.createQueue({ group: 'early', topics: ['early'] });
  const stop = new AbortController();
  await queue.run({ signal: stop.signal, handle: ({ offset }) => offset === 1 && stop.abort() });
  expect(await client.admin.describeQueue('early')).toMatchObject({ partitions: [{ startOffset: 2 }] });
});

test('with discardFailed a rejected record is dropped, and the event says so', async () => {
  await filled('dropped', 1, { deadLetterTopic: null });
  await using queue = open('dropped');
  const event = new Promise((resolve) => queue.on('deadLetter', resolve));
  void queue.run({ discardFailed: true, handle: () => Promise.reject(new NonRetriableError('no')) });
  expect(await event).toMatchObject({ topic: undefined, attempts: 1 });
  await drained('dropped');
});

test('a reset needs stopped workers, and delivers finished records again', async () => {
  await filled('again', 2);
  const offsets = [{ topic: 'again', partition: 0, offset: 1 }];
  const first = open('again');
  await Promise.all((await take(first, 2)).map((job) => job.ack()));
  await expect(client.admin.resetQueue('again', offsets)).rejects.toThrow(/NON_EMPTY_GROUP.*stop its workers/);
  await first.close();
  expect(await client.admin.resetQueue('again', offsets)).toEqual([{ topic: 'again', partition: 0, error: undefined }]);
  const second = open('again');
  expect(await take(second, 1)).toMatchObject([{ attempt: 1, record: { offset: 1 } }]);
  await second.close();
  await client.admin.deleteQueueOffsets('again', ['again']);
  expect((await client.admin.describeQueue('again')).partitions).toEqual([]);
  expect(await client.admin.deleteGroups(['again'])).toEqual([{ group: 'again', error: undefined }]);
  await expect(client.admin.describeQueue('again')).rejects.toMatchObject({ error: 'GROUP_ID_NOT_FOUND' });
});

test('each mistake is rejected with its cause, and leaves nothing behind', async () => {
  const { admin } = client;
  await filled('wrong', 0);
  await admin.alterGroupOffsets('billing', [{ topic: 'wrong', partition: 0, offset: 0 }]);
  const runOf = async (options: object) => {
    await using queue = open('wrong', options);
    await queue.run({ discardFailed: true, handle() {} });
  };
  const create = (options: object) => admin.createQueue({ group: 'new', topics: ['wrong'], ...options });
  const mistakes: [Promise<unknown>, RegExp][] = [
    [runOf({ group: 'billing' }), /belongs to a consumer group/],
    [runOf({ topics: ['missing'] }), /moldau topics create missing/],
    [runOf({ topics: ['dlq.wrong'] }), /dead-letter topic/],
    [runOf({ from: 'beginning' }), /pass it to admin.createQueue/],
    [runOf({ prefech: 1 }), /prefetch/],
    [runOf({ topics: [] }), /topics: \['orders'\]/],
    [create({ group: 'billing' }), /billing is a consumer group/],
    [create({ topics: ['missing'] }), /missing.*UNKNOWN_TOPIC_OR_PARTITION/],
    [create({ topics: ['dlq.wrong'], deadLetterTopic: 'dlq.wrong' }), /its own dead-letter topic/],
    [create({ deadLetterTopic: 'failed' }), /must begin with 'dlq.'/],
    [create({ maxAttempts: 99 }), /share.delivery.count.limit/],
    [create({ from: 'earliest' }), /'beginning' or 'end'/],
  ];
  await Promise.all(mistakes.map(([call, cause]) => expect(call).rejects.toThrow(cause)));
  const { topics } = await admin.metadata();
  expect(topics.filter(({ name }) => ['dlq.new', 'dlq.billing', 'failed'].includes(name))).toEqual([]);
  await using consumer = client.consumer({ group: 'wrong', topics: ['wrong'] });
  await expect(consumer.poll()).rejects.toThrow(/share group|queue/);
});

test('deliveries stay within the byte quota', async () => {
  await newQueue({ client }, 'limited', 1);
  await client
    .producer({ maxRequestSize: 20_000 })
    .sendMany(Array.from({ length: 50 }, () => ({ topic: 'limited', value: 'x'.repeat(10_000) })));
  await client.admin.alterQuotas({ clientId: 'greedy' }, { set: { consumer_byte_rate: 200_000 } });
  const began = performance.now();
  await using queue = open('limited', { clientId: 'greedy' });
  await take(queue, 50);
  // Of two and a half seconds of quota, the first is burst credit.
  expect(performance.now() - began).toBeGreaterThan(900);
});

test('the metrics count what happened, and show the backlog of a queue without workers', async () => {
  await filled('counted', 5);
  const queue = open('counted');
  const jobs = await take(queue, 3);
  await Promise.all([jobs[0]!.ack(), jobs[1]!.reject(), jobs[2]!.release({ delayMs: 3_600_000 })]);
  await until('the dead letter is written', async () => (await lagOf({ client }, 'counted')) === 3);
  await queue.close();
  const scrape = async (path: string) => (await fetch(`http://${cluster.http[0]}${path}`)).text();
  const labels = 'group="counted",topic="counted"';
  const lines = async () => `${await scrape('/metrics')}${await scrape('/metrics/cluster')}`.split('\n');
  await expect
    .poll(lines)
    .toEqual(
      expect.arrayContaining([
        `moldau_share_acknowledgements_total{${labels},type="accept"} 1`,
        `moldau_share_dead_letters_total{${labels}} 1`,
        `moldau_share_lost_to_retention_total{${labels}} 0`,
        `moldau_share_lag{${labels}} 3`,
        `moldau_share_records{${labels},state="ready"} 2`,
        `moldau_share_records{${labels},state="delayed"} 1`,
        expect.stringMatching(/^moldau_share_oldest_age_seconds\{group="counted".*\} (?!0$)/),
        expect.stringContaining('moldau_share_state_write_seconds_bucket{le="0.001"}'),
      ]),
    );
});

test('a job does not keep the rest of its compressed batch in memory', async () => {
  await newQueue({ client }, 'compressed', 1, {});
  const sent = Array.from({ length: 500 }, (_, index) => ({
    topic: 'compressed',
    key: index % 2 === 0 ? null : `key ${index}`,
    value: `${index}`.padEnd(130),
    headers: [['index', `${index}`] as const, ['none', null] as const],
  }));
  await client.producer({ compressionType: 'zstd', lingerMs: 100 }).sendMany(sent);
  await using queue = open('compressed');
  const records = (await take(queue, 20)).map(({ record }) => record);
  const text = (bytes: Buffer | null) => bytes && String(bytes);
  expect(
    records.map(({ topic, key, value, headers }) => {
      return { topic, key: text(key), value: text(value), headers: headers.map(([name, own]) => [name, text(own)]) };
    }),
  ).toEqual(sent.slice(0, 20));
  expect(Math.max(...records.map(({ value }) => value!.buffer.byteLength))).toBeLessThan(1000);
});

test('a typed queue reports its last attempt and its decoded records, and rejects a job with a caught error', async () => {
  const orders = topic('last-attempt', { value: json<{ cents: number }>() });
  await client.admin.createTopics([orders]);
  await client.admin.createQueue({ group: orders.name, topics: [orders], maxAttempts: 2 });
  await client.producer().send({ topic: orders, value: { cents: 320 } });
  await using queue = client.queue({ group: orders.name, topics: [orders], timeoutMs: undefined });
  const seen: unknown[] = [];
  const stop = new AbortController();
  queue.on('retry', ({ decoded }) => seen.push(decoded?.value.cents));
  queue.on('deadLetter', ({ decoded }) => seen.push(decoded?.value.cents) && stop.abort());
  const attempts: boolean[] = [];
  await queue.run({
    timeoutMs: undefined,
    backoff: { initialMs: 10 },
    signal: stop.signal,
    handle(_, { isLastAttempt }) {
      attempts.push(isLastAttempt);
      throw new Error('down');
    },
  });
  expect({ attempts, seen }).toEqual({ attempts: [false, true], seen: [320, 320] });
  await client.producer().send({ topic: orders, value: { cents: 1 } });
  for await (const job of queue) {
    await Promise.reject(new Error('too cheap')).catch((error: unknown) => job.reject(error));
    break;
  }
  await drained(orders.name);
  expect(await deadLetters(orders.name)).toMatchObject([{ message: 'down' }, { message: 'too cheap' }]);
});
