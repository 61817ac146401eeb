// Random topologies run on the real tasks under several conditions. Each key's sequence of results must be that of a
// sequential interpreter, and of the test driver.
import { type ConsumerRecord, topic } from '@moldau/client';
import { SeededRandom, scaled, seedFailure, testSeeds } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { testDriver } from './index.ts';
import { type Conditions, RandomRun } from './testing/io/random-run.ts';
import { CLOSING_TIME, codecs, type Drawn, type InputRecord, RandomTopology } from './testing/random-topology.ts';
import { type Ids, type Row, union } from './testing/sequential-steps.ts';
import { planOf } from './topology.ts';

type Result = Pick<Row, 'key' | 'ids' | 'time'>;

const resultOf = ({ key, value, timestamp }: ConsumerRecord): Result => ({
  key: String(key),
  ids: JSON.parse(String(value)),
  time: timestamp,
});
const byKey = (results: readonly Result[]) =>
  results.toSorted((a, b) => a.key.localeCompare(b.key)).map(({ key, time, ids }) => `${key} ${time} ${ids}`);

/** Appends a record that closes every window to each partition of the streams. */
function closed({ streams, partitions }: RandomTopology, records: readonly InputRecord[]): InputRecord[] {
  const closing = streams.flatMap((name) =>
    Array.from({ length: partitions }, (_, partition) => ({
      topic: name,
      partition,
      key: '',
      value: '[]',
      timestamp: CLOSING_TIME,
    })),
  );
  return [...records, ...closing];
}

async function run(
  drawn: RandomTopology,
  records: readonly InputRecord[],
  conditions: Conditions,
  random: SeededRandom,
): Promise<RandomRun> {
  const running = new RandomRun(drawn.app, drawn.partitions, conditions, random);
  await running.run(closed(drawn, records));
  return running;
}

/** Returns the output. */
async function check(
  drawn: RandomTopology,
  last: Drawn,
  records: readonly InputRecord[],
  conditions: Conditions,
  random: SeededRandom,
): Promise<ConsumerRecord[]> {
  const { topics } = await run(drawn, records, conditions, random);
  const output = topics.all(`${drawn.app.name}-out`);
  // A stream that meets its own repartition has no fixed order, but it must not wait for itself.
  if (planOf(drawn.app)!.ordering.circular.length > 0) return [];
  expect(byKey(output.map(resultOf)), JSON.stringify(conditions)).toEqual(byKey(last.tasks.flat()));
  expect(topics.all(`${drawn.app.name}.late`)).toHaveLength(drawn.late);
  return output;
}

async function forSeeds(seeds: number, checkSeed: (random: SeededRandom) => Promise<void>): Promise<void> {
  for (const seed of testSeeds(seeds))
    await checkSeed(new SeededRandom(seed)).catch((error) =>
      Promise.reject(seedFailure(seed, 'reference-model', error)),
    );
}

test('each key has the same sequence of results live, in a replay, in the test driver and in the next topology', async () => {
  await forSeeds(scaled(60, 10_000), async (random) => {
    const isSet = () => random.integer(2) === 0;
    const drawn = new RandomTopology('first', random, 1 + random.integer(3), isSet());
    // Sorted tables need no look-ahead, so their queues can be short enough to drop rows.
    const lookAheadBytes = drawn.isLive ? 700 : undefined;
    const faults = () => ({ starves: isSet(), restarts: isSet(), hasTransactions: isSet(), lookAheadBytes });
    const last = drawn.draw(1 + random.integer(4));
    last.stream.to(topic('first-out', codecs));
    const output = await check(drawn, last, drawn.records, faults(), random);
    if (drawn.isLive && output.length > 0) {
      await check(drawn, last, drawn.records, { ...faults(), isLive: true }, random);
      const driver = testDriver(drawn.app, { partitions: drawn.partitions, idleMs: Number.POSITIVE_INFINITY });
      for (const record of closed(drawn, drawn.records)) await driver.producer.send(record);
      expect(byKey(driver.read('first-out').map(resultOf)), 'the test driver').toEqual(byKey(last.tasks.flat()));
    }
    if (output.length === 0 || random.integer(3) > 0) return;
    const next = new RandomTopology('next', random, drawn.partitions, false);
    const counted = next.fixed(next.read('first-out', last.tasks), true);
    counted.stream.to(topic('next-out', codecs));
    if (drawn.isLive && !last.hasTimers) expect(next.late).toBe(0);
    const records = output.map((record) => ({ ...record, key: String(record.key), value: String(record.value) }));
    await check(next, counted, records, {}, random);
  });
});

test('a stream that meets its own repartition loses no record', async () => {
  await forSeeds(scaled(10, 300), async (random) => {
    const drawn = new RandomTopology('first', random, 1 + random.integer(3), false);
    const input = drawn.input();
    const last = drawn.keyBy(drawn.merge(input, drawn.keyBy(input)));
    last.stream.to(topic('out', codecs));
    const { topics } = await run(drawn, drawn.records, { isLive: true, restarts: true }, random);
    expect(byKey(topics.all('out').map(resultOf)).sort()).toEqual(byKey(last.tasks.flat()).sort());
  });
});

test('a record that ends the idleness of its partition keeps its place behind a keyBy', async () => {
  await forSeeds(scaled(20, 2000), async (random) => {
    const drawn = new RandomTopology('first', random, 2 + random.integer(2), true);
    const last = drawn.aggregate(drawn.joinTable(drawn.keyBy(drawn.input())));
    last.stream.to(topic('first-out', codecs));
    const conditions = { isLive: true, starves: random.integer(2) === 0, restarts: true, idleMs: 5 };
    await check(drawn, last, drawn.records, conditions, random);
  });
});

test('with idle inputs, each window is emitted once, and each record is in one window or late', async () => {
  await forSeeds(scaled(40, 2000), async (random) => {
    const drawn = new RandomTopology('first', random, 1 + random.integer(3), false);
    const merged = drawn.keyBy(drawn.merge(drawn.input(), drawn.keyBy(drawn.input())));
    drawn[random.integer(2) === 0 ? 'fixed' : 'session'](merged, true).stream.to(topic('out', codecs));
    const { topics, tasks } = await run(drawn, drawn.records, { isLive: true, restarts: true, idleMs: 15 }, random);
    for (const { state } of tasks)
      for (const [name, store] of state.stores) if (name !== 'first.tasks') expect([...store.entries()]).toEqual([]);
    const windows = topics.all('out').map(resultOf);
    expect(new Set(windows.map(({ key, time }) => key + time)).size).toBe(windows.length);
    const late = topics.all('first.late').map(({ value }): Ids => JSON.parse(String(value)));
    expect([...windows.map(({ ids }) => ids), ...late].reduce(union)).toEqual(
      merged.tasks
        .flat()
        .map(({ ids }) => ids)
        .reduce(union),
    );
  });
});

test('with default options, no record that is delayed by at most the gap or the distance of a join is late', async () => {
  await forSeeds(scaled(10, 300), async (random) => {
    const drawn = new RandomTopology('first', random, 1 + random.integer(3), false);
    const [one, other] = [drawn.keyBy(drawn.input()).stream, drawn.input().stream];
    const options = { gapMs: 25, state: codecs.value, initial: () => [], add: union, merge: union };
    one
      .window('sessions', options)
      .map(({ value }) => value)
      .to(topic('out', codecs));
    one.join('pairs', other, { withinMs: 25 }, union);
    const { topics } = await run(drawn, drawn.records, { isLive: random.integer(2) === 0, restarts: true }, random);
    expect(topics.all('first.late')).toEqual([]);
    const sent = drawn.records.filter((record) => record.topic === drawn.streams[0]);
    expect(topics.all('out').flatMap((record) => resultOf(record).ids)).toHaveLength(sent.length);
  });
});
