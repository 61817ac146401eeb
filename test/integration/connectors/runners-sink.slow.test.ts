import { json, topic } from '@moldau/client';
import { InvalidDataError, RetriableError, runSink, type Sink, type SinkOptions } from '@moldau/connectors';
import { startCluster } from '@moldau/testing';
import { afterAll, test as base, expect } from 'vitest';
import { SHORT_SESSIONS } from '../../kit/client-protocol.ts';
import { hasNoLag, NumberSink, start, upTo } from '../../kit/connectors/runners.ts';

const test = base.concurrent;
const cluster = await startCluster({ brokers: 1, settings: SHORT_SESSIONS });
const client = await cluster.client({ maxPollIntervalMs: 1000 });
const { admin } = client;
const producer = client.producer();
afterAll(() => cluster.stop());

async function setUp(name: string, values: readonly unknown[], partitions = 1) {
  await admin.createTopics([name, `${name}.failed`].map((name) => ({ name, partitions })));
  const sink = new NumberSink();
  const send = (more: readonly unknown[], partition = 0) =>
    producer.sendMany(more.map((value) => ({ topic: name, partition, value: String(value) })));
  const run = (own: SinkOptions = {}, target: Sink<{ value: unknown }> = sink) =>
    start((options) => runSink(client, name, [topic(name, { value: json<number>() })], target, { ...options, ...own }));
  await send(values);
  return { name, sink, send, run, isDone: () => hasNoLag(client, name) };
}

test('a write that hangs blocks neither other partitions nor the shutdown', async () => {
  const { sink, send, run } = await setUp('stuck', [0], 2);
  const stuck = Promise.withResolvers<void>();
  sink.beforeWrite = ({ partition }) => partition === 0 && new Promise(() => stuck.resolve());
  await using running = run();
  await stuck.promise;
  await send([7], 1);
  await running.until(() => sink.offsets[1] === 1);
  await running.stop();
  expect(sink.numbers.flat()).toEqual([7]);
});

const KiB = 1024;

test.for([
  { name: 'small', partitions: 4, count: 100, bytes: 4 * KiB },
  { name: 'large', partitions: 40, count: 2, bytes: 100 * KiB },
])('the writes of $name records stay within half of the budget', async ({ name, partitions, count, bytes }) => {
  const { sink, send } = await setUp(name, [], partitions);
  const values = upTo(count).map((number) => String(number).padEnd(bytes));
  await Promise.all(upTo(partitions).map((partition) => send(values, partition)));
  await using small = await cluster.client({ fetchBufferBytes: 1024 * KiB });
  let [writing, peak] = [0, 0];
  sink.beforeWrite = async ({ records }) => {
    writing += records.length * bytes;
    peak = Math.max(peak, writing);
    await admin.describeGroups([name]);
    writing -= records.length * bytes;
  };
  await using running = start((options) => runSink(small, name, [name], sink, options));
  await running.until(() => sink.numbers.flat().length === partitions * count);
  expect(sink.numbers).toEqual(upTo(partitions).map(() => upTo(count)));
  expect(peak).toBeLessThanOrEqual(512 * KiB + bytes);
});

test('a write that hangs with a record larger than the budget does not block other partitions', async () => {
  const name = 'oversized';
  const { sink, send } = await setUp(name, ['0'.padEnd(100 * KiB)], 2);
  const [stuck, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  sink.beforeWrite = ({ partition }) => {
    if (partition !== 0) return undefined;
    stuck.resolve();
    return released.promise;
  };
  await using small = await cluster.client({ fetchBufferBytes: 64 * KiB });
  await using running = start((options) => runSink(small, name, [name], sink, options));
  await stuck.promise;
  await send(upTo(5), 1);
  await running.until(() => sink.offsets[1] === 5);
  released.resolve();
  await running.until(() => sink.offsets[0] === 1);
});

test('a long outage keeps the membership, and repeats no dead letter', async () => {
  const { name, sink, run, isDone } = await setUp('outage', ['{', 1]);
  const members = new Set<string | undefined>();
  sink.beforeWrite = async () => {
    members.add((await admin.describeGroups([name]))[0]!.members[0]?.id);
    if (!running.seen.includes('stalled')) throw new RetriableError('no connection');
  };
  await using running = run({ deadLetterTopic: `${name}.failed` });
  await running.until(isDone);
  expect([running.seen, members.size, sink.numbers]).toEqual([['deadLetter', 'stalled', 'recovered'], 1, [[1]]]);
});

test('a write whose response is lost is not repeated', async () => {
  const { sink, run, isDone } = await setUp('unknown', upTo(5));
  const write: typeof sink.write = (batch) => sink.write(batch).then(() => Promise.reject(new RetriableError('reset')));
  await using running = run({ maxRecords: 2 }, { open: (partition) => sink.open(partition), write });
  await running.until(isDone);
  expect(sink.numbers).toEqual([upTo(5)]);
});

test('a split keeps the order, and each dead letter precedes its offset', async () => {
  const { name, sink, run, isDone } = await setUp('split', [0, 1, -1, -1, 2, '{', 3, 4, -1]);
  const letters = async () =>
    (await cluster.records(topic(`${name}.failed`))).map(({ header }) => Number(header('x-original-offset')));
  sink.beforeWrite = async ({ records, next }) => {
    if (records.some(({ value }) => value === -1)) throw new InvalidDataError('negative');
    expect(await letters()).toEqual([2, 3, 5, 8].filter((offset) => offset < next));
  };
  await expect(run().done).rejects.toThrow('offset 2 of split-0: negative; pass a deadLetterTopic');
  expect(sink.numbers).toEqual([upTo(2)]);
  await using running = run({ deadLetterTopic: `${name}.failed` });
  await running.until(isDone);
  expect(sink.numbers).toEqual([upTo(5)]);
});

test('the stored offset passes aborted records and markers, so that retention may delete them', async () => {
  const { name, sink, send, run, isDone } = await setUp('markers', [0]);
  await using first = run();
  await first.until(isDone);
  const aborted = client
    .producer({ transactionalId: name })
    .transaction((tx) => tx.send({ topic: name, value: '9' }).then(() => Promise.reject(new Error('abort'))), {
      consumer: [],
    });
  await expect(aborted).rejects.toThrow('abort');
  await first.until(() => sink.offsets[0] === 3 && isDone());
  await first.stop();
  await admin.deleteRecords([{ topic: name, partition: 0, offset: 3 }]);
  await send([1]);
  await using second = run();
  await second.until(isDone);
  expect(sink.numbers).toEqual([upTo(2)]);
});

test("the stored offset must be in the log, but the group's need not", async () => {
  const { name, sink, run, isDone } = await setUp('outside', upTo(5));
  await admin.alterGroupOffsets(name, [{ topic: name, partition: 0, offset: 0 }]);
  await admin.deleteRecords([{ topic: name, partition: 0, offset: 2 }]);
  for (const offset of [1, 6]) {
    sink.offsets[0] = offset;
    await expect(run().done).rejects.toThrow(`offset ${offset} of outside-0, but the log begins at 2 and ends at 5`);
  }
  sink.offsets[0] = 3;
  await using running = run();
  await running.until(isDone);
  expect(sink.numbers).toEqual([[3, 4]]);
});

test('a topic that is created again ends the run', async () => {
  const { name, sink, send, run, isDone } = await setUp('recreated', [0]);
  await using running = run();
  await running.until(isDone);
  await admin.deleteTopics([name]);
  await admin.createTopic({ name, partitions: 1 });
  await send([7, 8, 9]);
  await expect(running.done).rejects.toThrow('recreated was deleted');
  expect(sink.numbers).toEqual([[0]]);
});

test("a sink without open continues at the group's offset, and lingers until a batch is full", async () => {
  const { run, isDone } = await setUp('lingering', upTo(7));
  const batches: string[] = [];
  const sink: Sink<{ value: unknown }> = {
    write: async ({ records }) => void batches.push(records.map(({ value }) => value).join('')),
  };
  await using first = run({ maxRecords: 3, lingerMs: 1e9 }, sink);
  await first.until(() => batches.length >= 2);
  await first.stop();
  expect(batches).toEqual(['012', '345']);
  await using second = run({ lingerMs: 20 }, sink);
  await second.until(isDone);
  expect(batches).toEqual(['012', '345', '6']);
});

test('other errors and invalid arguments end the run', async () => {
  const { name, sink, run } = await setUp('bad', [0]);
  const write = () => Promise.reject(new Error('no such column'));
  await expect(run({ deadLetterTopic: `${name}.failed` }, { write }).done).rejects.toThrow('no such column');
  await expect(run({}, { open: async () => '0' as never, write }).done).rejects.toThrow('the string 0');
  await expect(run({ maxRecord: 1 } as never).done).rejects.toThrow('maxRecord');
  await expect(run({ maxRecords: 0 }).done).rejects.toThrow('maxRecords=0');
  await expect(run({ deadLetterTopic: name }).done).rejects.toThrow('not the deadLetterTopic');
  await expect(runSink(client, name, [], sink)).rejects.toThrow('at least one');
  await expect(runSink(client, 'a b', [name], sink)).rejects.toThrow('the connector name');
  await expect(runSink(client, name, ['absent'], sink)).rejects.toThrow('needs absent');
});
