import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json, nullable, text, topic } from '@moldau/client';
import { type Stream, type Topology, testDriver, topology, type Windowed } from '@moldau/processing';
import { runProgram } from '../../kit/run-program.ts';
import type { Case, CaseStep, Result } from './cases.ts';
import { streamsProgram } from './streams-program.ts';

const codecs = { key: text, value: text };
export const topics = {
  left: topic('oracle-left', codecs),
  right: topic('oracle-right', { key: text, value: nullable(text) }),
  /** The output of Kafka Streams. */
  expected: topic('oracle-expected', codecs),
  actual: topic('oracle-actual', codecs),
};

/** Runs all cases in one JVM. Its driver writes files even for stores in memory, so it gets a tmpfs if there is one. */
export async function runInKafkaStreams(cases: readonly Case[]): Promise<Result[][]> {
  const directory = await mkdtemp(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'moldau-oracle-'));
  try {
    const options = { input: Buffer.from(JSON.stringify(cases)), timeoutMs: 120_000 + 1_000 * cases.length };
    const output = await runProgram('java', [...(await streamsProgram('Oracle.java')), directory], options);
    return String(output)
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  } finally {
    await rm(directory, { recursive: true });
  }
}

export async function runInMoldau({ steps, records }: Case): Promise<{ results: Result[]; late: number }> {
  const app = topologyOf(steps);
  const driver = testDriver(app, { idleMs: Number.POSITIVE_INFINITY });
  for (const { side, key, value, time, restarts } of records) {
    if (restarts) await driver.restart();
    await driver.producer.send({ topic: topics[side].name, key, value, timestamp: time });
  }
  const results = driver.read(topics.actual).map(({ key, value, timestamp }) => ({ key, value, time: timestamp }));
  return { results, late: driver.read(`${app.name}.late`).length };
}

export function topologyOf(steps: readonly CaseStep[]): Topology {
  const app = topology('oracle-moldau');
  let stream: Stream<string, string> = app.stream(topics.left);
  for (const step of steps) stream = withStep(app, stream, step);
  stream.to(topics.actual);
  return app;
}

const append = { state: json<string>(), initial: () => '', add: (all: string, value: string) => `${all} ${value}` };
const merge = (one: string, other: string) => one + other;
const pair = (value: string, other: string | null | undefined) => `${value}&${other ?? 'none'}`;
const windowText = ({ start, end, value }: Windowed<string>) => `${start}-${end}${value.split(' ').sort().join(' ')}`;

function withStep(app: Topology, stream: Stream<string, string>, step: CaseStep): Stream<string, string> {
  switch (step.type) {
    case 'filter':
      return stream.filter((value) => Number(value) % 4 !== 1);
    case 'map':
      return stream.map((value) => String(Number(value) * 7));
    case 'flatMap':
      return stream.flatMap((value) => Array.from({ length: (Number(value) + 1) % 3 }, (_, copy) => `${value}${copy}`));
    case 'keyBy':
      return stream.keyBy('groups', (value) => `group${Number(value) % 23}`, codecs);
    case 'aggregate':
      return stream.aggregate(step.type, append);
    case 'window': {
      const { type, ...options } = step;
      return stream.window(type, { ...options, ...append }).map(windowText);
    }
    case 'session': {
      const { type, ...options } = step;
      return stream.window(type, { ...options, ...append, merge }).map(windowText);
    }
    case 'joinTable':
      return stream.joinTable('table', topics.right, pair, { left: step.left });
    case 'join': {
      const { type, ...options } = step;
      return stream.join(type, app.stream(topics.right), { ...options, value: text }, pair);
    }
  }
}
