import { setImmediate } from 'node:timers/promises';
import type { Timestamp } from '@moldau/core';
import { type Compression, encodeBatch } from '@moldau/records';
import { collectGarbage } from '@moldau/test-kit';
import { describe, expect, test } from 'vitest';
import type { ConsumerOptions } from '../consumer.ts';
import type { ConsumerRecord } from '../record.ts';
import { startHarness } from '../testing/client-harness.ts';
import { text } from '../topic/codec.ts';
import { topic } from '../topic/topic.ts';

const KiB = 1024;
const MiB = 1024 * KiB;

interface Shape {
  readonly partitions: number;
  readonly batches: number;
  /** The records in each batch. */
  readonly records: number;
  readonly valueBytes: number;
  readonly compression?: Compression;
  readonly keyOf?: (index: number) => string;
}

/** Fills the topic `web`, and checks that each partition's records are seen once and in order. */
function startBacklog({ partitions, batches, records, valueBytes, compression = 'none', keyOf = String }: Shape) {
  const harness = startHarness();
  const value = Buffer.alloc(valueBytes, 'x');
  const content = Array.from({ length: records }, (_, index) => {
    return { timestamp: 0 as Timestamp, key: Buffer.from(keyOf(index)), value };
  });
  const batch = encodeBatch({ records: content, compression });
  const logs = harness.brokers.create('web', partitions);
  for (const log of logs) for (let count = 0; count < batches; count++) log.append(batch, log.leader);
  const next = logs.map(() => 0);
  const see = ({ partition, offset }: Pick<ConsumerRecord, 'partition' | 'offset'>) => {
    if (offset !== next[partition]!++) throw new Error(`offset ${offset} of partition ${partition} is out of order`);
  };
  const consumer = (options: Partial<ConsumerOptions>) =>
    harness.cluster.consumer({ topics: ['web'], from: 'beginning', ...options });
  const isRead = (from = 0) => next.slice(from).every((offset) => offset === batches * records);
  // Handlers that return at once make a long chain of promises, which `world.until` would take for a standstill.
  const until = async (condition: () => boolean) => {
    for (; !condition(); await setImmediate()) {
      expect(harness.world.now).toBeLessThan(120_000);
      await harness.world.sleep(10);
    }
  };
  return { ...harness, until, logs, next, see, consumer, isRead, storedBytes: partitions * batches * batch.length };
}

function bufferBytes(): number {
  collectGarbage();
  collectGarbage(); // The first collection frees buffers in the background.
  return process.memoryUsage().arrayBuffers;
}

const never = () => new Promise<void>(() => {});
const plain = { partitions: 60, batches: 12, records: 32, valueBytes: KiB };
const compressed = { partitions: 40, batches: 4, records: 4, valueBytes: 93 * KiB, compression: 'gzip' } as const;

describe.each([
  { name: 'plain records', shape: plain },
  { name: 'large compressed records', shape: compressed },
])('a backlog of $name', ({ shape }) => {
  const fetchBufferBytes = 4 * MiB;

  test.each(['partition', 'key'] as const)('stays within the budget under a run by %s', async (by) => {
    const { world, until, brokers, consumer, see, isRead, storedBytes } = startBacklog({
      ...shape,
      keyOf: () => 'one',
    });
    const before = bufferBytes();
    let handled = 0;
    let peak = 0;
    const handle = async (record: ConsumerRecord) => {
      see(record);
      if (++handled % Math.floor(shape.partitions * shape.records * 2.9) === 0 || handled === 20)
        peak = Math.max(peak, bufferBytes() - before);
      if (handled < 200) await new Promise<void>((resolve) => world.after(100, resolve));
    };
    void consumer({ fetchBufferBytes }).run({ by, handle });
    await until(isRead);
    expect(peak).toBeLessThan(1.25 * fetchBufferBytes);
    expect(brokers.fetchedBytes, 'nothing is fetched twice').toBe(storedBytes);
  });

  test('stays within the budget under polls, which serve every partition before they finish one', async () => {
    const { world, consumer, see, next, isRead } = startBacklog(shape);
    const before = bufferBytes();
    const reader = consumer({ fetchBufferBytes, maxPollRecords: 3 });
    for (let polls = 1; !isRead(); polls++) {
      for (const record of await world.settle(reader.poll())) see(record);
      if (polls <= 100) await world.sleep(10);
      if (polls === 100) expect(bufferBytes() - before).toBeLessThan(1.25 * fetchBufferBytes);
      if (Math.max(...next) === shape.batches * shape.records) expect(Math.min(...next)).toBeGreaterThan(0);
    }
  });
});

describe('partitions that deliver nothing', () => {
  const fetchBufferBytes = MiB;

  test('do not starve the others while they are paused, and lose no record', async () => {
    const { world, consumer, see, isRead } = startBacklog(plain);
    const reader = consumer({ fetchBufferBytes, maxPollRecords: 5 });
    const paused = new Set<number>();
    while (!isRead(50))
      for (const record of await world.settle(reader.poll())) {
        see(record);
        if (record.partition >= 50) continue;
        paused.add(record.partition);
        reader.pause([record]);
      }
    expect(paused.size).toBe(50);
    reader.resume();
    while (!isRead()) for (const record of await world.settle(reader.poll())) see(record);
  });

  test.each(['partition', 'key'] as const)('do not starve the others while their %s is stuck', async (by) => {
    const { until, consumer, see, isRead } = startBacklog({ ...plain, keyOf: () => 'one' });
    const stuck = Promise.withResolvers<void>();
    const handle = (record: ConsumerRecord) => {
      see(record);
      return record.partition < 50 ? stuck.promise : undefined;
    };
    void consumer({ fetchBufferBytes }).run({ by, concurrency: 51, handle });
    await until(() => isRead(50));
    stuck.resolve();
    await until(isRead);
  });

  test('still detect a log truncation after they have lost their buffer', async () => {
    const { world, consumer, logs, see, isRead } = startBacklog(plain);
    const reader = consumer({ fetchBufferBytes, maxPollRecords: 5, autoOffsetReset: 'none' });
    while (!isRead(50))
      for (const record of await world.settle(reader.poll())) {
        see(record);
        if (record.partition < 50) reader.pause([record]);
      }
    const [log] = logs;
    const [batch] = log!.batches;
    log!.truncate(0, 2);
    log!.append(batch!, 2);
    reader.resume([{ topic: 'web', partition: 0 }]);
    await expect(world.settle(reader.poll())).rejects.toThrow('web-0 was truncated to offset 0, below the position');
  });

  test('keep alive only the records of a stuck key, and not the responses that they came in', async () => {
    const shape = { partitions: 1, batches: 400, records: 64, valueBytes: KiB };
    const { until, consumer } = startBacklog({ ...shape, keyOf: (index) => (index === 0 ? 'stuck' : `${index}`) });
    const before = bufferBytes();
    let others = 0;
    const handle = ({ key }: ConsumerRecord) => (String(key) === 'stuck' ? never() : void others++);
    void consumer({ fetchBufferBytes: 8 * MiB }).run({ by: 'key', concurrency: 4, handle });
    await until(() => others === 400 * 63);
    expect(bufferBytes() - before).toBeLessThan(4 * MiB);
  });
});

describe('partitions that take turns to decode', () => {
  const shape = { partitions: 40, batches: 2, records: 250, valueBytes: KiB, compression: 'gzip' } as const;
  const fetchBufferBytes = 4 * MiB;

  test.each([
    { others: 'slow', withinMs: 2000 },
    { others: 'stuck', withinMs: 2000 },
    { others: 'paused', withinMs: 200 },
  ])('delay a healthy one only briefly if they are $others', async ({ others, withinMs }) => {
    const { world, until, brokers, consumer, see, next, isRead, storedBytes } = startBacklog(shape);
    const before = bufferBytes();
    const reader = consumer({ fetchBufferBytes });
    const recovered = Promise.withResolvers<void>();
    let isRecovered = false;
    const handle = (record: ConsumerRecord) => {
      see(record);
      if (isRecovered || record.partition === shape.partitions - 1) return undefined;
      if (others === 'paused') return reader.pause([record]);
      const work = others === 'slow' ? new Promise<void>((resolve) => world.after(100, resolve)) : recovered.promise;
      return work.then(() => void record);
    };
    void reader.run({ concurrency: shape.partitions, handle });
    await until(() => next.some((offset) => offset > 0));
    const startedAt = world.now;
    await until(() => !next.includes(0));
    expect(world.now - startedAt).toBeLessThan(withinMs);
    expect(bufferBytes() - before).toBeLessThan(1.25 * fetchBufferBytes);
    isRecovered = true;
    recovered.resolve();
    reader.resume();
    await until(isRead);
    expect(brokers.fetchedBytes, 'nothing is fetched twice').toBe(storedBytes);
  });
});

test('a partition that waits for memory does not count as unserved', async () => {
  const { world, consumer } = startBacklog(plain);
  const reader = consumer({ fetchBufferBytes: MiB, maxPollRecords: 1 });
  await world.settle(reader.poll());
  await world.sleep(10_000);
  expect(reader.unserved).toEqual([]);
});

test('a broker that stops responding does not hold the memory of the others', async () => {
  const { world, brokers, consumer, logs, next, see } = startBacklog(plain);
  const reader = consumer({ fetchBufferBytes: MiB, requestTimeoutMs: 3_600_000 });
  while (next.includes(0)) for (const record of await world.settle(reader.poll())) see(record);
  brokers.frozen.add(1);
  const isServed = () => logs.every(({ leader, endOffset }, index) => leader === 1 || next[index] === endOffset);
  while (!isServed()) for (const record of await world.settle(reader.poll())) see(record);
});

test('the smallest budget delivers batches of any size, also through a codec', async () => {
  const { world, cluster, see, isRead } = startBacklog({ ...compressed, partitions: 7 });
  const reader = cluster.consumer({
    topics: [topic('web', { value: text })],
    from: 'beginning',
    fetchBufferBytes: KiB,
  });
  while (!isRead())
    for (const record of await world.settle(reader.poll())) {
      expect(record.value).toHaveLength(compressed.valueBytes);
      see(record);
    }
});

test('a poll that waits for memory continues when a seek frees it', async () => {
  const { world, consumer, until } = startBacklog({ partitions: 2, batches: 1, records: 1000, valueBytes: 1 });
  const reader = consumer({ fetchBufferBytes: MiB, maxPollRecords: 1 });
  const started: number[] = [];
  const handle = ({ partition }: ConsumerRecord) => {
    started.push(partition);
    return never();
  };
  void reader.run({ concurrency: 2, handle });
  await until(() => started.length === 1 && reader.lag() !== undefined);
  reader.seek({ topic: 'web', partition: started[0]! }, 'end');
  await world.until(() => started.length === 2);
});

test('short polls find the records of all partitions, although each is paused after its first', async () => {
  const { world, consumer } = startBacklog({ partitions: 20, batches: 1, records: 1000, valueBytes: 1 });
  const reader = consumer({ fetchBufferBytes: MiB, maxPollRecords: 1 });
  for (let polls = 0; polls < 20; polls++) {
    const records = await world.settle(reader.poll({ timeoutMs: 200 }));
    expect(records).toHaveLength(1);
    reader.pause(records);
  }
});

test('a backlog does not hide a broker that is down', async () => {
  const { world, brokers, consumer, logs } = startBacklog(plain);
  const reader = consumer({ fetchBufferBytes: MiB, maxPollRecords: 10 });
  brokers.kill(3);
  for (let polls = 0; polls < 100; polls++) {
    await world.settle(reader.poll());
    await world.sleep(100);
  }
  const lost = logs.flatMap(({ leader }, partition) => (leader === 3 ? [{ topic: 'web', partition }] : []));
  expect(reader.unserved).toEqual(lost);
});
