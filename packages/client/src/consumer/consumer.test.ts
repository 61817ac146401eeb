import { describe, expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
import type { Consumer } from '../consumer.ts';
import type { ConsumerRecord } from '../record.ts';
import { startHarness } from '../testing/client-harness.ts';
import type { FakeWorld } from '../testing/fake-world.ts';

const web = { topic: 'web', partition: 0 };

/** A cluster with a topic of one partition that holds the values 0, 1, 2 …, written at 1000, 1001, 1002 … */
async function startWithRecords(count: number, options: Parameters<typeof startHarness>[0] = {}, seed = 1) {
  const harness = startHarness({ batchSize: 200, ...options }, seed);
  const [partition] = harness.brokers.create('web', 1);
  const producer = harness.cluster.producer({ maxRequestSize: 800 }); // Keeps the batches small.
  for (let i = 0; i < count; i++) producer.enqueue({ ...web, value: String(i), timestamp: 1000 + i });
  await harness.world.until(() => producer.metrics.acknowledged === count);
  return { ...harness, producer, partition: partition! };
}

/** Polls until it has `count` records. */
async function read(world: FakeWorld, consumer: Consumer, count: number): Promise<ConsumerRecord[]> {
  const records: ConsumerRecord[] = [];
  while (records.length < count) records.push(...(await world.settle(consumer.poll())));
  return records;
}

const numbers = (records: readonly ConsumerRecord[]) => records.map(({ value }) => Number(value));
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => from + index);

describe('a consumer', () => {
  test('reads all records from the beginning in order, and then new ones', async () => {
    const { world, cluster, producer } = await startWithRecords(2000);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    const records = await read(world, consumer, 2000);
    expect(numbers(records)).toEqual(range(0, 2000));
    expect(records[7]).toMatchObject({ ...web, offset: 7, timestamp: 1007, key: null, headers: [] });
    expect(consumer.position(web)).toBe(2000);
    producer.enqueue({ ...web, value: '2000' });
    expect(numbers(await read(world, consumer, 1))).toEqual([2000]);
  });

  test('continues where a loop ended, and applies a seek from the next record on', async () => {
    const { world, cluster } = await startWithRecords(1000);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    const some = async (count: number): Promise<number[]> => {
      const seen: number[] = [];
      for await (const { offset } of consumer) if (seen.push(offset) === count) break;
      return seen;
    };
    expect(await world.settle(some(3))).toEqual([0, 1, 2]);
    expect(await world.settle(some(2))).toEqual([3, 4]);
    consumer.seek(web, { offset: 90 });
    expect(await world.settle(some(2))).toEqual([90, 91]);
  });

  test('reads from a follower in its rack, and from the leader when that is gone (KIP-392)', async () => {
    const { world, brokers, cluster, partition, producer } = await startWithRecords(100);
    partition.preferredReadReplica = 3;
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning', clientRack: 'b' });
    expect(numbers(await read(world, consumer, 100))).toEqual(range(0, 100));
    expect([...brokers.readFrom]).toEqual([3]);
    brokers.kill(3); // The leader does not notice.
    producer.enqueue({ ...web, value: '100' });
    const began = world.now;
    expect(numbers(await read(world, consumer, 1))).toEqual([100]);
    expect(world.now - began).toBeLessThan(3000);
    expect([...brokers.readFrom]).toEqual([3, partition.leader]);
  });

  test('does not confuse the records of different topics when some are deleted', async () => {
    const { world, brokers, cluster } = startHarness();
    const topics = ['gone', 'lost', 'rain', 'snow'];
    for (const topic of topics) brokers.create(topic, 1);
    const consumer = cluster.consumer({ topics, from: 'beginning' });
    await world.settle(cluster.producer().send({ topic: 'snow', value: '' }));
    await read(world, consumer, 1);
    brokers.kill(1);
    for (const topic of ['gone', 'lost']) brokers.topics.delete(topic);
    await world.sleep(1000);
    consumer.seek({ topic: 'snow', partition: 0 }, { offset: 0 });
    brokers.start(1); // It receives one fetch for all partitions.
    expect(await read(world, consumer, 1)).toMatchObject([{ topic: 'snow' }]);
  });

  test('keeps looking for an offset while only a broker with stale metadata responds', async () => {
    const { world, brokers, cluster } = await startWithRecords(1);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    await read(world, consumer, 1);
    brokers.metadataLags = true;
    consumer.seek(web, 'beginning');
    await world.sleep(10_000);
    brokers.metadataLags = false;
    expect(numbers(await read(world, consumer, 1))).toEqual([0]);
  });

  test('reports a seek in a topic that was deleted', async () => {
    const { world, brokers, cluster } = await startWithRecords(1);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    await read(world, consumer, 1);
    brokers.topics.delete('web');
    consumer.seek(web, 'beginning');
    await expect(read(world, consumer, 1)).rejects.toMatchObject({ error: 'UNKNOWN_TOPIC_OR_PARTITION' });
  });

  test('reads a partition once if it is assigned twice', async () => {
    const { world, cluster } = await startWithRecords(10);
    const consumer = cluster.consumer({ assignments: [web, web], from: 'beginning' });
    expect(consumer.assignment).toEqual([web]);
    expect(numbers(await read(world, consumer, 10))).toEqual(range(0, 10));
  });

  test('reads a topic that was created again with fewer partitions', async () => {
    const { world, brokers, cluster } = startHarness();
    brokers.create('web', 4);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    await world.settle(consumer.poll({ timeoutMs: 1000 }));
    brokers.create('web', 1);
    await world.settle(cluster.producer().send({ topic: 'web', value: '0' }));
    expect(numbers(await read(world, consumer, 1))).toEqual([0]);
    expect(await world.settle(consumer.poll({ timeoutMs: 5000 }))).toEqual([]);
    expect(consumer.assignment).toEqual([web]);
  });

  test('discards its buffered records after a seek to the beginning', async () => {
    const { world, cluster } = await startWithRecords(20);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning', maxPollRecords: 5 });
    await world.settle(consumer.poll());
    consumer.seek(web, 'beginning');
    expect(numbers(await world.settle(consumer.poll()))[0]).toBe(0);
  });

  test('applies a seek and a pause that precede its first metadata', async () => {
    const { world, brokers } = await startWithRecords(100);
    const start = () => new Cluster({ bootstrap: brokers.bootstrap }, world.ports).consumer({ topics: ['web'] });
    const [seeking, paused] = [start(), start()];
    seeking.seek(web, { offset: 90 });
    paused.pause();
    paused.seek(web, { offset: 90 });
    expect(numbers(await world.settle(seeking.poll()))[0]).toBe(90);
    expect(await world.settle(paused.poll({ timeoutMs: 2000 }))).toEqual([]);
    paused.resume();
    expect(numbers(await world.settle(paused.poll()))[0]).toBe(90);
  });

  test('begins at an offset, at a time or at the end, and seeks', async () => {
    const { world, cluster, producer } = await startWithRecords(100);
    const consumer = cluster.consumer({ assignments: [{ ...web, from: { offset: 90 } }] });
    expect(numbers(await read(world, consumer, 10))).toEqual(range(90, 100));
    consumer.seek(web, { timestamp: 1050 });
    expect(numbers(await read(world, consumer, 50))).toEqual(range(50, 100));
    consumer.seek(web, 'beginning');
    expect(numbers(await read(world, consumer, 100))).toEqual(range(0, 100));
    consumer.seek(web, { timestamp: 5000 });
    await world.until(() => consumer.position(web) === 100);
    producer.enqueue({ ...web, value: '100' });
    expect(numbers(await read(world, consumer, 1))).toEqual([100]);
  });

  test('accepts fractional offsets and timestamps', async () => {
    const { world, cluster } = await startWithRecords(100);
    for (const from of [{ timestamp: 1050.5 }, { offset: 50.5 }])
      expect(numbers(await read(world, cluster.consumer({ topics: ['web'], from }), 1))[0]).toBe(50);
  });

  test('sends no more Metadata requests for many partitions than for one', async () => {
    const { world, brokers, cluster } = startHarness();
    const partitions = brokers.create('wide', 200).map((_, partition) => ({ topic: 'wide', partition }));
    const consumer = cluster.consumer({ topics: ['wide'], from: 'beginning' });
    await world.until(() => partitions.every((partition) => consumer.position(partition) === 0));
    expect(brokers.descriptions).toBeLessThan(10);
  });

  test('stops refreshing metadata once its leader serves it again', async () => {
    const { world, brokers, cluster } = await startWithRecords(1);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    await read(world, consumer, 1);
    const topic = brokers.topics.get('web')!;
    brokers.topics.delete('web'); // The leader does not know the topic yet.
    await world.sleep(600);
    brokers.topics.set('web', topic);
    await world.sleep(5000);
    const before = brokers.descriptions;
    await world.sleep(60_000);
    expect(brokers.descriptions).toBe(before);
  });

  test('delivers nothing while it is paused, and everything afterward', async () => {
    const { world, cluster } = await startWithRecords(100, { maxPollRecords: 10 });
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    await read(world, consumer, 10);
    consumer.pause();
    const during = consumer.poll({ timeoutMs: 5000 });
    await world.sleep(6000);
    expect(await during).toEqual([]);
    consumer.resume([web]);
    expect(numbers(await read(world, consumer, 90))).toEqual(range(10, 100));
  });

  test('lists the partitions without a responsive leader, so that silence is not mistaken for the log end', async () => {
    const { world, brokers, cluster, partition } = await startWithRecords(10);
    const consumer = cluster.consumer({ assignments: [{ ...web, from: { offset: 0 } }] });
    expect(consumer.unserved).toEqual([web]);
    await read(world, consumer, 10);
    expect(await world.settle(consumer.poll({ timeoutMs: 5000 }))).toEqual([]);
    expect(consumer.unserved).toEqual([]);
    brokers.elect(partition, -1);
    expect(await world.settle(consumer.poll({ timeoutMs: 5000 }))).toEqual([]);
    expect(consumer.unserved).toEqual([web]);
    brokers.elect(partition, 2);
    await world.settle(consumer.poll({ timeoutMs: 1000 }));
    expect(consumer.unserved).toEqual([]);
  });

  test('buffers a bounded number of bytes while the application does not poll', async () => {
    const { world, cluster, partition } = await startWithRecords(5000);
    const { batches } = partition;
    let fetches = 0;
    const countingBatches = () => {
      fetches++;
      return batches;
    };
    Object.defineProperty(partition, 'batches', { get: countingBatches });
    cluster.consumer({ topics: ['web'], from: 'beginning', maxPartitionFetchBytes: 1000 });
    await world.sleep(60_000);
    expect(fetches).toBeGreaterThan(0);
    expect(fetches).toBeLessThan(5);
  });

  test('follows auto.offset.reset when its offset is out of range', async () => {
    const { world, cluster, partition } = await startWithRecords(100);
    partition.startOffset = partition.batches.splice(0, 2).reduce((sum, batch) => sum + batch.readInt32BE(57), 0);
    const lost = { assignments: [{ ...web, from: { offset: 0 } }] };
    const earliest = cluster.consumer({ ...lost, autoOffsetReset: 'earliest' });
    expect(numbers(await read(world, earliest, 1))[0]).toBe(partition.startOffset);
    const none = cluster.consumer({ ...lost, autoOffsetReset: 'none' });
    await expect(read(world, none, 1)).rejects.toMatchObject({ error: 'OFFSET_OUT_OF_RANGE' });
    none.seek(web, { offset: 99 });
    expect(numbers(await read(world, none, 1))).toEqual([99]);
  });

  // The consumer has delivered 30 of 100 records and buffers the rest when an unclean election truncates the log
  // (KIP-320).
  test.each([0, 12, 30, 57, 90])('continues where the logs diverge after a truncation at %i', async (offset) => {
    const { world, cluster, producer, partition } = await startWithRecords(100);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning', maxPollRecords: 30 });
    expect(numbers(await world.settle(consumer.poll()))).toEqual(range(0, 30));
    partition.truncate(offset, 2);
    const common = partition.endOffset;
    for (let value = 1000; value < 1010; value++) producer.enqueue({ ...web, value: String(value) });
    await world.sleep(3000); // The consumer detects the truncation.
    const left = partition.records.slice(Math.min(30, common)).map(({ value }) => Number(value));
    expect(numbers(await read(world, consumer, left.length))).toEqual(left);
    expect(await world.settle(consumer.poll({ timeoutMs: 2000 }))).toEqual([]);
  });

  test('reports a log truncation when auto.offset.reset is none', async () => {
    const { world, cluster, partition } = await startWithRecords(100);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning', autoOffsetReset: 'none' });
    await read(world, consumer, 100);
    partition.truncate(50, 2);
    await expect(read(world, consumer, 1)).rejects.toThrow(
      `truncated to offset ${partition.endOffset}, below the position 100`,
    );
    consumer.seek(web, { offset: 0 });
    expect(numbers(await read(world, consumer, partition.endOffset))).toEqual(range(0, partition.endOffset));
  });

  test('reports a record that is corrupt on its only replica, and continues after a seek past it', async () => {
    const { world, cluster, partition } = await startWithRecords(100);
    partition.corruptOffset = 0;
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    await expect(read(world, consumer, 1)).rejects.toMatchObject({
      error: 'CORRUPT_MESSAGE',
      message: expect.stringMatching(/or in the object store.*moldau storage check web --full/),
    });
    consumer.seek(web, { offset: 99 });
    expect(numbers(await read(world, consumer, 1))).toEqual([99]);
  });

  test('switches from a stalled leader as soon as another is elected', async () => {
    const { world, brokers, cluster, partition } = await startWithRecords(10, { fetchMaxWaitMs: 100 });
    const consumer = cluster.consumer({ topics: ['web'], from: { offset: 0 } });
    brokers.frozen.add(1);
    const began = world.now;
    world.after(1500, () => brokers.elect(partition, 2));
    expect(numbers(await read(world, consumer, 10))).toEqual(range(0, 10));
    expect(world.now - began).toBeLessThan(2000);
  });

  test('reports a topic that does not exist', async () => {
    const { world, cluster } = startHarness();
    const consumer = cluster.consumer({ topics: ['nothing'] });
    await expect(read(world, consumer, 1)).rejects.toMatchObject({ error: 'UNKNOWN_TOPIC_OR_PARTITION' });
  });

  test('ends its iteration when it is closed', async () => {
    const { world, cluster } = await startWithRecords(3);
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning' });
    const seen: number[] = [];
    let ended = false;
    void (async () => {
      for await (const { offset } of consumer) seen.push(offset);
      ended = true;
    })();
    await world.until(() => seen.length === 3);
    await consumer.close();
    await world.until(() => ended);
    expect(seen).toEqual([0, 1, 2]);
    await expect(consumer.poll()).rejects.toThrow(/closed/);
  });

  test.each(range(0, 6))('neither skips nor repeats records while leaders change, seed %i', async (seed) => {
    const { world, brokers, cluster, partition } = await startWithRecords(3000, { maxPartitionFetchBytes: 500 }, seed);
    const trouble = () => {
      const victim = partition.leader;
      if (world.chance() < 0.5) {
        brokers.kill(victim);
        world.after(world.chance() * 300, () => brokers.elect(partition, (victim % 3) + 1));
        world.after(400, () => brokers.start(victim));
      } else brokers.elect(partition, (victim % 3) + 1);
      world.after(500 + world.chance() * 100, trouble);
    };
    trouble();
    const consumer = cluster.consumer({ topics: ['web'], from: 'beginning', maxPollRecords: 50 });
    expect(numbers(await read(world, consumer, 3000))).toEqual(range(0, 3000));
  });
});
