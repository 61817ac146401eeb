import { sleep } from '@moldau/core';
import { describe, expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
import type { Consumer } from '../consumer.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { startHarness } from '../testing/client-harness.ts';
import { topic } from '../topic/topic.ts';

type Handle = (record: ConsumerRecord) => unknown;
type Failure = Error & { readonly record?: TopicPartition & { readonly offset: number } };

const BAD = 10;
const first = { topic: 'river', partition: 0 };
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => from + index);
const strict = {
  encode: String,
  decode(bytes: Uint8Array): string {
    if (String(bytes) === `${BAD}`) throw new Error('undecodable');
    return String(bytes);
  },
};

const runOptions = {
  'by partition': (handle: Handle) => ({ handle }),
  'by key': (handle: Handle) => ({ handle, by: 'key', concurrency: 4 }),
  transactional: (handle: Handle) => ({ handle, transactionalId: 'ferry' }),
  batch: (handle: Handle) => ({
    transactionalId: 'ferry',
    async handleBatch(records: ConsumerRecord[]) {
      for (const record of records) await handle(record);
    },
  }),
};
type Mode = keyof typeof runOptions;

/** Each partition of `river` has 20 records. */
async function startRiver({ partitions = 1, keyOf = (_: number): string => 'a' } = {}) {
  const { world, brokers, cluster } = startHarness();
  brokers.create('river', partitions);
  const records = range(0, partitions).flatMap((partition) =>
    range(0, 20).map((index) => ({ topic: 'river', partition, key: keyOf(index), value: `${index}` })),
  );
  await world.settle(cluster.producer().sendMany(records));
  const join = (group: string | undefined, isTyped = false) =>
    new Cluster({ bootstrap: brokers.bootstrap }, world.ports).consumer({
      ...(group && { group }),
      topics: [isTyped ? topic('river', { value: strict }) : 'river'],
      from: 'beginning',
    } as never) as unknown as Consumer;
  return { world, join };
}

function run(consumer: Consumer, mode: Mode, handle: Handle, more = {}): Promise<void> {
  return consumer.run({ ...runOptions[mode](handle), ...more } as never);
}

const plainRuns: [Mode, string | undefined][] = [
  ['by partition', undefined],
  ['by key', undefined],
  ['by partition', 'boats'],
  ['by key', 'boats'],
];

describe.each(plainRuns)('a seek in a run %s with the group %s', (mode, group) => {
  test.each([
    [{ offset: 15 }, range(15, 20)],
    [{ offset: 2 }, range(2, 20)],
    ['end', []],
  ] as const)('to %j discards the polled records', async (to, expected) => {
    const { world, join } = await startRiver();
    const consumer = join(group);
    const seen: number[] = [];
    void run(consumer, mode, (record) => seen.push(record.offset) === 4 && consumer.seek(record, to));
    await world.sleep(5000);
    expect(seen).toEqual([0, 1, 2, 3, ...expected]);
  });

  test('outlasts the run, even if its handler fails', async () => {
    const { world, join } = await startRiver();
    const consumer = join(group);
    const running = run(consumer, mode, (record) => {
      if (record.offset < 3) return;
      consumer.seek(record, 'beginning');
      throw new Error('aground');
    });
    await expect(world.settle(running)).rejects.toThrow('aground');
    expect((await world.settle(consumer.poll()))[0]!.offset).toBe(0);
  });

  test('discards the records of a paused partition at once', async () => {
    const { world, join } = await startRiver();
    const consumer = join(group);
    const seen: number[] = [];
    void run(consumer, mode, ({ offset }) => seen.push(offset) === 4 && consumer.pause());
    await world.sleep(5000);
    consumer.seek(first, { offset: 15 });
    expect(consumer.lag(first)).toBe(5);
    consumer.resume();
    await world.sleep(5000);
    expect(seen).toEqual([0, 1, 2, 3, ...range(15, 20)]);
  });
});

test.each(Object.keys(runOptions) as Mode[])('after a seek, a rebalance waits for a handler (%s)', async (mode) => {
  const { world, join } = await startRiver({ partitions: 2 });
  const [owner, joiner] = [join('boats'), join('boats')];
  const moving = { topic: 'river', partition: 1 };
  const handler = Promise.withResolvers<void>();
  let isHandling = false;
  owner.pause([first]);
  const running = run(owner, mode, () => {
    isHandling = true;
    return handler.promise;
  });
  await world.until(() => isHandling);
  owner.seek(moving, { offset: 5 });
  void joiner.run({ handle: () => {} });
  await world.sleep(20_000);
  expect(joiner.assignment).toEqual([]);
  handler.reject(new Error('aground'));
  await expect(world.settle(running)).rejects.toThrow('aground');
  await world.until(() => joiner.assignment.length > 0);
  expect(joiner.assignment).toEqual([moving]);
});

describe('the record that the error of a run names', () => {
  const keyOf = (index: number) => (index === BAD ? 'b' : 'a');
  const failureOf = (running: Promise<void>) => running.then(undefined, (error) => error) as Promise<Failure>;

  test.each([
    [undefined, 'codec'],
    ['boats', 'codec'],
    [undefined, 'handler'],
    ['boats', 'handler'],
  ] as const)('can be skipped alone (group %s, failure of the %s)', async (group, culprit) => {
    const { world, join } = await startRiver({ keyOf });
    const consumer = join(group, culprit === 'codec');
    const seen: number[] = [];
    const handle = async ({ offset }: ConsumerRecord) => {
      if (offset === BAD) throw new Error('aground');
      await sleep(world.ports, 20);
      seen.push(offset);
    };
    const { record } = await world.settle(failureOf(run(consumer, 'by key', handle)));
    expect([record, seen]).toEqual([{ ...first, offset: BAD }, range(0, BAD)]);
    consumer.seek(record!, { offset: BAD + 1 });
    void run(consumer, 'by key', handle);
    await world.sleep(5000);
    expect(seen).toEqual([...range(0, BAD), ...range(BAD + 1, 20)]);
  });

  test('is the earliest of its partition that has failed', async () => {
    const { world, join } = await startRiver({ keyOf });
    const seen: number[] = [];
    const running = run(join('boats', true), 'by key', async ({ offset }) => {
      await sleep(world.ports, 20);
      if (seen.push(offset) === 3) throw new Error('aground');
    });
    expect(await world.settle(failureOf(running))).toMatchObject({ message: 'aground', record: { offset: 2 } });
    expect(seen).toEqual([0, 1, 2]);
  });

  test.each([
    ['a pause', undefined],
    ['a signal', 'boats'],
    ['a retry', 'boats'],
  ] as const)('is omitted if %s leaves an earlier one unfinished', async (obstacle, group) => {
    const { world, join } = await startRiver({ keyOf });
    const consumer = join(group, true);
    const ending = new AbortController();
    const handle = async () => {
      await sleep(world.ports, 20);
      if (obstacle === 'a retry') throw new Error('aground');
      if (obstacle === 'a pause') consumer.pause();
      else ending.abort();
    };
    const running = run(consumer, 'by key', handle, { signal: ending.signal, retries: 1 });
    const error = await world.settle(failureOf(running));
    expect([error.message, error.record]).toEqual([expect.stringContaining('offset 10'), undefined]);
    expect(consumer.position(first)).toBe(obstacle === 'a retry' ? 0 : 1);
  });
});
