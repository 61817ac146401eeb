import { scaled } from '@moldau/test-kit';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { quickRemoval } from '../../kit/client-protocol.ts';
import { ChildProgram, until } from '../../kit/programs/child-program.ts';
import { moldau } from '../../kit/programs/moldau.ts';

const PART = scaled(500, 20_000);
const KEYS = 70;
const KILLS = 5;
const worker = new URL('failing-worker.ts', import.meta.url);
const partitions = [0, 1, 2].map((partition) => ({ topic: 'orders', partition }));
const fails = (value: number) => value % 100 === 0;

interface Position {
  readonly partition: unknown;
  readonly offset: unknown;
}
const positionOf = ({ partition, offset }: Position) => `${partition} ${offset}`;

/** Within each key, a run of the worker skips only the records that failed. */
function checkOrder({ lines }: ChildProgram): void {
  const values = lines.map((line) => Number(line.split(' ')[2]));
  for (const [key, handled] of Map.groupBy(values, (value) => value % KEYS)) {
    const expected: number[] = [];
    for (let value = handled[0]!; value <= handled.at(-1)!; value += KEYS) if (!fails(value)) expected.push(value);
    expect(handled, `key ${key}`).toEqual(expected);
  }
}

test('a worker on 16 concurrent keys is killed five times: it keeps the order, and loses no record or dead letter', async () => {
  await using cluster = await startCluster({ settings: quickRemoval() });
  const client = await cluster.client();
  await client.admin.createTopics([
    { name: 'orders', partitions: partitions.length },
    { name: 'failed-orders', partitions: 1 },
  ]);
  const producer = client.producer();
  /** Each run gets a part of the records, so that none is idle. */
  const write = async (part: number) => {
    const values = Array.from({ length: PART }, (_, index) => part * PART + index);
    await producer.sendMany(values.map((value) => ({ topic: 'orders', key: `${value % KEYS}`, value: `${value}` })));
    return cluster.records('orders');
  };

  const handled = new Set<string>();
  const handles = (run: ChildProgram, count: number) => {
    let read = 0;
    return until([run], () => {
      for (; read < run.lines.length; read++) handled.add(run.lines[read]!.split(' ', 2).join(' '));
      return handled.size >= count;
    });
  };
  const deadLetters = async () => {
    const headers = (await cluster.records('failed-orders')).map((letter) => new Map(letter.headers));
    const original = (name: string) => `x-original-${name}`;
    return new Set(
      headers.map((of) => positionOf({ partition: of.get(original('partition')), offset: of.get(original('offset')) })),
    );
  };
  const group = client.consumer({ group: 'billing', topics: ['orders'] });
  const committed = async () => (await group.committed(partitions)).map((offset) => offset ?? 0);
  const sum = (offsets: readonly number[]) => offsets.reduce((total, offset) => total + offset, 0);

  let before = 0;
  for (let kills = 0; kills < KILLS; kills++) {
    const written = await write(kills);
    await using run = new ChildProgram(worker, cluster.bootstrap);
    await handles(run, handled.size + PART / 2);
    while (sum(await committed()) <= before);
    await run.end('SIGKILL');
    await handles(run, 0); // Collects its last output.
    checkOrder(run);
    const offsets = await committed();
    const behind = written.filter(({ partition, offset }) => offset < offsets[partition]!);
    expect(new Set(behind.map(positionOf)).difference(handled).difference(await deadLetters())).toEqual(new Set());
    before = sum(offsets);
  }

  const written = await write(KILLS);
  const failing = new Set(written.filter(({ value }) => fails(Number(value))).map(positionOf));
  await using last = new ChildProgram(worker, cluster.bootstrap);
  await handles(last, written.length - failing.size);
  while ((await deadLetters()).size < failing.size);
  checkOrder(last);
  expect(await deadLetters()).toEqual(failing);

  const { code } = await moldau(['redrive', 'failed-orders', '--execute'], '', cluster.bootstrap);
  expect(code).toBe(0);
  const all = (await cluster.records('orders')).length; // A record that failed in two runs was redriven twice.
  const redriven = () => last.lines.map((line) => Number(line.split(' ')[2])).filter(fails);
  await until([last], () => redriven().length === all - written.length);
  expect(new Set(redriven()).size).toBe(failing.size);
  expect(await last.end('SIGTERM')).toBe(0);
  expect(sum(await committed())).toBe(all);
});
