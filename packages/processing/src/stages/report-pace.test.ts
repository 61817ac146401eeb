import { EventEmitter } from 'node:events';
import { type ClientPorts, json, text, topic } from '@moldau/client';
import { systemRandom, systemTimers } from '@moldau/client/system';
import { maxOf } from '@moldau/core';
import { expect, test } from 'vitest';
import { DrivenTasks } from '../driver/driven-tasks.ts';
import { MemoryTopics } from '../driver/memory-topics.ts';
import { topology } from '../index.ts';
import { Layout } from '../task/layout.ts';
import { planOf } from '../topology.ts';
import { heartbeatMs, reportIntervalMs } from './report-pace.ts';

const NOW = Date.UTC(2026, 0);
const TASKS = 4;
const codecs = { key: text, value: json<number>() };
const [input, out] = [topic('in', codecs), topic('out', codecs)];

function appWith(keyBys: number, ordered = true) {
  const app = topology('app');
  const stream = app.stream(input);
  for (let index = 0; index < keyBys; index++)
    stream
      .keyBy(`by${index}`, (value) => `${value}`, { ordered })
      .distinct(`new${index}`, { forMs: 1000 })
      .to(out);
  return app;
}

const layoutOf = (tasks: number, keyBys: number, ordered = true) =>
  new Layout(planOf(appWith(keyBys, ordered))!, () => tasks);

/** Each second, every task polls at most `pollSize` records of each partition, and runs a round. */
async function start(ordered: boolean) {
  let now = 0;
  const [layout, topics] = [layoutOf(TASKS, 1, ordered), new MemoryTopics(() => TASKS)];
  const driven = new DrivenTasks({
    layout,
    topics,
    ports: {
      clock: { now: () => now, wall: () => NOW + now },
      timers: systemTimers,
      random: systemRandom,
    } as ClientPorts,
    emitter: new EventEmitter(),
    options: { idleMs: 1000, dropSteps: [], deadLetterTopic: undefined },
    heartbeatMs: heartbeatMs(layout),
  });
  for (let task = 0; task < TASKS; task++) await driven.restore(task);
  const pass = async (seconds: number, pollSize: (task: number) => number) => {
    for (const end = now + seconds * 1000; now < end; now += 1000)
      for (const task of driven.tasks) {
        driven.poll(task, 1000, pollSize(task.partition));
        await task.process({ size: 100, sendsProgress: true });
        driven.lookUpEnds(task);
        driven.commit(task);
      }
  };
  const write = (value: number) =>
    topics.append({ topic: input.name, key: `${value}`, value: `${value}`, timestamp: NOW + now }, 0);
  const lag = () => maxOf(driven.tasks.map(({ status }) => status.lag ?? 0));
  return { pass, write, lag, results: () => topics.all(out.name).length };
}

test.each([
  ['all tasks', true, () => 1],
  ['all tasks', false, () => 1],
  ['one task', true, (task: number) => (task === 0 ? 1 : 1000)],
  ['one task', false, (task: number) => (task === 0 ? 1 : 1000)],
])('reports do not pile up if %s can read only a quarter of them (ordered: %s)', async (_, ordered, pollSize) => {
  const { pass, write, lag, results } = await start(ordered);
  for (let value = 0; value < 5; value++) {
    write(value);
    await pass(15, pollSize);
    expect(lag()).toBeLessThan(25 * TASKS);
  }
  await pass(100, pollSize);
  expect(results()).toBe(5);
});

test('results are prompt again after a task has not read for a long time', async () => {
  const { pass, write, results } = await start(true);
  await pass(300, (task) => (task === 0 ? 0 : 1000));
  for (let value = 0; value < 20; value++) write(value);
  await pass(10, () => 1000);
  expect(results()).toBe(20);
});

test.each([
  [128, 4, 128],
  [128, 1, 16],
  [64, 2, 64],
  [16, 8, 16],
])(
  'with %d tasks and %d keyBys, a process with %d of them writes at most 4,096 reports a second',
  (tasks, keyBys, own) => {
    const intervalMs = reportIntervalMs(layoutOf(tasks, keyBys), own);
    expect((own * tasks * keyBys * 1000) / intervalMs).toBeLessThanOrEqual(4096);
  },
);

test('a topology with too many reports gets a warning', () => {
  expect(layoutOf(128, 4).reportsWarning).toBeUndefined();
  expect(layoutOf(128, 5).reportsWarning).toContain('each of its 128 tasks reports to all others in 5 keyBy steps');
});
