import { sleep } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
import type { Consumer, ConsumerOptions } from '../consumer.ts';
import type { ConsumerRecord } from '../record.ts';
import { startHarness } from '../testing/client-harness.ts';

/** A topic `river` of two partitions, and a way to join the group that reads it. */
function startRiver() {
  const harness = startHarness({ batchSize: 200 });
  const { world, brokers } = harness;
  brokers.create('river', 2);
  const producer = harness.cluster.producer();
  const write = async (partition: number, count: number, key = (index: number) => `${index}`) => {
    const sent = Array.from({ length: count }, (_, index) =>
      producer.send({ topic: 'river', partition, key: key(index), value: `${index}` }),
    );
    await world.settle(Promise.all(sent));
  };
  const join = (own: Partial<ConsumerOptions> = {}): Consumer => {
    const client = new Cluster({ bootstrap: brokers.bootstrap }, world.ports);
    return client.consumer({ group: 'boats', topics: ['river'], from: 'beginning', ...own });
  };
  return { world, write, join, groups: brokers.groups };
}

const never = () => new Promise<void>(() => {});

describe('run with a handler that hangs', () => {
  test('continues with other partitions indefinitely, and stays in its group', async () => {
    const { world, write, join, groups } = startRiver();
    await write(0, 1200);
    const consumer = join({ maxPollIntervalMs: 3000 });
    let others = 0;
    const handle = ({ partition }: ConsumerRecord) => (partition === 0 ? never() : void others++);
    void consumer.run({ concurrency: 8, handle });
    await world.sleep(1000);
    for (let round = 1; round <= 6; round++) {
      await write(1, 300);
      await world.sleep(1500);
      expect(others).toBe(round * 300);
    }
    await world.sleep(1000);
    expect(groups.members.size).toBe(1);
    expect(consumer.lag({ topic: 'river', partition: 0 })).toBe(1199);
  });

  test('continues with other keys of its partition up to a limit, and then with other partitions', async () => {
    const { world, write, join } = startRiver();
    const stuckEach = (index: number) => (index % 2 === 0 ? 'stuck' : `${index}`);
    await write(0, 1000, stuckEach);
    const consumer = join({ maxPollRecords: 20 });
    const others = [0, 0];
    const handle = ({ partition, key }: ConsumerRecord) =>
      String(key) === 'stuck' ? never() : void others[partition]!++;
    void consumer.run({ concurrency: 8, by: 'key', handle });
    await world.sleep(2000);
    expect(others[0]).toBeGreaterThan(350);
    expect(others[0]).toBeLessThan(450);
    await write(1, 500);
    await world.sleep(2000);
    expect(others[1]).toBe(500);
  });

  test('rejects when no handler returns within max.poll.interval.ms', async () => {
    const { world, write, join, groups } = startRiver();
    await write(0, 3);
    const consumer = join({ maxPollIntervalMs: 3000 });
    const running = consumer.run({ concurrency: 8, handle: never });
    await expect(world.settle(running)).rejects.toThrow('no handler returned for 3000 ms');
    await world.until(() => groups.members.size === 0);
  });

  test('stays a member while a handler fails again and again', async () => {
    const { world, write, join, groups } = startRiver();
    await write(0, 3);
    const consumer = join({ maxPollIntervalMs: 3000 });
    let tries = 0;
    const handle = () => {
      tries++;
      throw new Error('not yet');
    };
    void consumer.run({ retries: 1000, handle });
    await world.until(() => tries === 20);
    expect(groups.members.size).toBe(1);
  });

  test('leaves its partitions to other members when it has ended and the application stops polling', async () => {
    const { world, write, join, groups } = startRiver();
    await write(0, 3);
    const consumer = join({ maxPollIntervalMs: 3000 });
    const ending = new AbortController();
    let handled = 0;
    const running = consumer.run({ signal: ending.signal, handle: () => void handled++ });
    await world.until(() => handled === 3);
    ending.abort();
    await world.settle(running);
    await world.until(() => groups.members.size === 0);
    await expect(world.settle(consumer.poll())).rejects.toThrow('the application did not poll for 3000 ms');
  });

  test('is abandoned when close times out, and the processed records are committed', async () => {
    const { world, write, join, groups } = startRiver();
    await write(0, 5);
    await write(1, 5);
    const consumer = join();
    const handled: string[] = [];
    const handle = ({ partition, offset }: ConsumerRecord) =>
      partition === 0 && offset === 2 ? never() : void handled.push(`${partition} ${offset}`);
    void consumer.run({ concurrency: 8, handle });
    await world.until(() => handled.length === 7);
    const before = world.now;
    await world.settle(consumer.close({ timeoutMs: 2000 }));
    expect(world.now - before).toBeLessThanOrEqual(2000);
    expect(Object.fromEntries(groups.committed)).toEqual({ 'river-0': 2, 'river-1': 5 });
    expect(groups.members.size).toBe(0);
  });
});

test('run waits for its running handlers before it throws the error of another topic', async () => {
  const { world, write, join, groups } = startRiver();
  await write(0, 5);
  const consumer = join({ topics: ['river', 'nowhere'] });
  let handled = 0;
  const handle = async () => {
    await new Promise<void>((resolve) => world.after(5000, resolve));
    handled++;
  };
  await expect(world.settle(consumer.run({ handle }))).rejects.toThrow('nowhere');
  expect(handled).toBe(1);
  const [next] = await world.settle(consumer.poll());
  expect(next!.offset).toBe(1);
  await world.settle(consumer.close());
  expect(groups.committed.get('river-0')).toBe(1);
});

test('with ordering by key, the backlog of one partition does not delay another', async () => {
  const { world, write, join } = startRiver();
  await write(0, 1000);
  const handled = [0, 0];
  const handle = async ({ partition }: ConsumerRecord) => {
    await sleep(world.ports, 50);
    handled[partition]!++;
  };
  void join().run({ concurrency: 2, by: 'key', handle });
  await world.until(() => handled[0]! > 0);
  await write(1, 6);
  await world.until(() => handled[1] === 6);
  expect(handled[0]).toBeLessThan(100);
});
