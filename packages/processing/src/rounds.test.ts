// What a round takes and fires, and how time advances between rounds.
import { EventEmitter } from 'node:events';
import { type ClientPorts, json, text, topic } from '@moldau/client';
import { systemRandom, systemTimers } from '@moldau/client/system';
import { describe, expect, test } from 'vitest';
import { DrivenTasks } from './driver/driven-tasks.ts';
import { MemoryTopics } from './driver/memory-topics.ts';
import { type Stream, type Topology, testDriver, topology } from './index.ts';
import { Layout } from './task/layout.ts';
import { planOf } from './topology.ts';

const NOW = Date.UTC(2026, 0);
const codecs = { key: text, value: json<number>() };
const [input, out] = [topic('in', codecs), topic('out', { key: text, value: json<unknown>() })];
const count = { state: json<number>(), initial: () => 0, add: (sum: number) => sum + 1 };

async function tasksOf(app: Topology, partitions: number) {
  const topics = new MemoryTopics(() => partitions);
  const driven = new DrivenTasks({
    layout: new Layout(planOf(app)!, () => partitions),
    topics,
    ports: { clock: { now: () => 0, wall: () => NOW }, timers: systemTimers, random: systemRandom } as ClientPorts,
    emitter: new EventEmitter(),
    options: { idleMs: Number.POSITIVE_INFINITY, dropSteps: [], deadLetterTopic: undefined },
  });
  for (let task = 0; task < partitions; task++) await driven.restore(task);
  const round = async (size: number) => {
    for (const task of driven.tasks) {
      driven.poll(task, 0);
      await task.process({ size, sendsProgress: true });
      driven.lookUpEnds(task);
      driven.commit(task);
    }
  };
  const write = (key: string, timestamp: number) => topics.append({ topic: input.name, key, value: '1', timestamp }, 0);
  return { round, write, results: () => topics.all(out.name).length };
}

test.each([true, false])('reports do not displace the records of small rounds (ordered: %s)', async (ordered) => {
  const app = topology('app');
  app
    .stream(input)
    .keyBy('same', (_, { key }) => key, { ordered })
    .distinct('new', { forMs: 1000 })
    .to(out);
  const { round, write, results } = await tasksOf(app, 6);
  for (let index = 0; index < 400; index++) write(`${index}`, NOW - 2000 + index);
  for (let rounds = 0; rounds < 40; rounds++) await round(1);
  expect(results()).toBeGreaterThan(120);
});

test.each([
  ['tumbling', { sizeMs: 1000 }, 6],
  ['session', { gapMs: 1000, merge: (one: string) => one }, 80],
])('a round closes only some megabytes of %s windows', async (_, options, most) => {
  const app = topology('app');
  const wide = { state: text, initial: () => '', add: () => 'x'.repeat(200_000) };
  app
    .stream(input)
    .window('w', { ...wide, ...options })
    .map(() => 1)
    .to(out);
  const { round, write, results } = await tasksOf(app, 1);
  for (let index = 0; index < 100; index++) write(`${index}`, NOW - 10_000);
  await round(500);
  write('later', NOW);
  const closed: number[] = [];
  for (let rounds = 0; rounds < 30; rounds++) {
    const before = results();
    await round(500);
    closed.push(results() - before);
  }
  expect(Math.max(...closed)).toBeLessThanOrEqual(most);
  expect(results()).toBe(100);
});

const large = { state: text, initial: () => 'x'.repeat(500_000), add: (state: string) => state };
type Numbers = Stream<string, number>;

test.each<[string, (stream: Numbers) => Stream<string, unknown>]>([
  ['aggregate', (stream) => stream.aggregate('a', large)],
  ['map to text', (stream) => stream.map(large.initial)],
  ['map to bytes', (stream) => stream.map(() => Buffer.alloc(500_000))],
  ['flatMap to text', (stream) => stream.flatMap(() => [large.initial()])],
  ['window', (stream) => stream.window('w', { ...large, sizeMs: 1000, emit: 'updates' })],
  [
    'process',
    (stream) =>
      stream.process('p', { state: text, handle: (_, { state = large.initial() }) => ({ state, output: [state] }) }),
  ],
  [
    'flatMap',
    (stream) => stream.flatMap(() => Array.from({ length: 1000 }, (_, index) => index)).filter((index) => index === 0),
  ],
])('a round holds only some megabytes of the results of %s', async (_, withStep) => {
  const app = topology('app');
  withStep(app.stream(input))
    .map(() => 1)
    .to(out);
  const { round, write, results } = await tasksOf(app, 1);
  for (let index = 0; index < 60; index++) write('hot', NOW);
  await round(500);
  expect(results()).toBeLessThanOrEqual(34);
  for (let rounds = 0; rounds < 5; rounds++) await round(500);
  expect(results()).toBe(60);
});

describe('a partition whose records cannot be read', () => {
  function start() {
    const app = topology('app');
    const time = (value: number, { timestamp }: { timestamp: number }) => {
      if (value < 0) throw new Error('no time');
      return timestamp + value;
    };
    app
      .stream(input, { time })
      .keyBy('all', () => 'all')
      .window('w', { ...count, sizeMs: 5000 })
      .to(out);
    const driver = testDriver(app, { now: NOW, partitions: 2, deadLetterTopic: 'failed' });
    /** Each second, partition 0 gets a valid record, and partition 1 gets this value. */
    const pass = async (seconds: number, value: string) => {
      for (let second = 0; second < seconds; second++) {
        await driver.producer.send({ topic: input.name, partition: 0, key: 'a', value: '0' });
        await driver.producer.send({ topic: input.name, partition: 1, key: 'b', value });
        await driver.advanceTime(1000);
      }
    };
    return { driver, pass };
  }

  test.each(['temp=21', '-1', '120000'])('becomes idle, although it keeps getting %s', async (value) => {
    const { driver, pass } = start();
    await pass(1, '0');
    await pass(21, value);
    expect([driver.read(out).length, driver.read('failed').length]).toEqual([4, 21]);
  });

  test('holds the watermark back again from its first readable record', async () => {
    const { driver, pass } = start();
    await pass(21, 'temp=21');
    await pass(1, '0');
    await pass(8, 'temp=21');
    expect(driver.read(out)).toHaveLength(4);
  });
});
