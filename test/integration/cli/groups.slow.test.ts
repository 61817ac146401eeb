// The group commands against a real cluster, with active and empty groups.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { startCluster } from '@moldau/testing';
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { moldau, type Result, start } from '../../kit/programs/moldau.ts';

const cluster = new ProcessCluster({ quiet: true });
const RECORDS = 10;
let bootstrap: string;

const run = (line: string, input = ''): Promise<Result> => moldau(line.split(' '), input, bootstrap);
const json = async (line: string) => JSON.parse((await run(`${line} --json`)).stdout);
/** The offsets that a reset plans or has committed. */
const reset = async (how: string, group = 'billing'): Promise<number[]> => {
  const { partitions } = await json(`groups reset-offsets ${group} ${how}`);
  return (partitions as { offset: number }[]).map(({ offset }) => offset);
};

beforeAll(async () => {
  await cluster.up();
  ({ bootstrap } = cluster);
  await run('topics create web --partitions 2 --config retention.ms=-1');
  const old = Array.from({ length: RECORDS }, (_, index) => `old ${index}\n`).join('');
  await run('produce web --partition 0 --timestamp 2026-01-31', old);
  await run('produce web --partition 0', 'new\n');
});

afterAll(() => cluster.close());

test('an active group can be described, but not changed', async () => {
  const kafka = new Kafka({ brokers: bootstrap.split(','), clientId: 'till', logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: 'till' });
  await consumer.subscribe({ topics: ['web'] });
  let joined = () => {};
  const assigned = new Promise<void>((resolve) => {
    joined = resolve;
  });
  consumer.on(consumer.events.GROUP_JOIN, () => joined());
  await consumer.run({ autoCommit: false, eachMessage: async () => {} });
  await assigned;

  const { stdout } = await run('groups describe till --members --lag');
  expect(stdout).toMatch(/^till {2}Stable, classic \(\w+\), coordinator \d, 1 members, lag -\n/);
  expect(stdout).toMatch(/^till +127\.0\.0\.1 +web:0,1 +- +till-\S+$/m);
  expect(stdout).toMatch(/^web +0 +- +11 +- +- +till at 127\.0\.0\.1$/m);
  expect((await run('groups list --state stable')).stdout).toMatch(/^till +classic +Stable$/m);
  const rejection = "moldau: group 'till' has members; stop its consumers first (moldau groups describe till --members";
  for (const line of ['reset-offsets till --topic web --to-latest', 'delete till', 'delete-offsets till --topic web']) {
    const { code, stderr } = await run(`groups ${line}`);
    expect([code, stderr.slice(0, rejection.length)]).toEqual([2, rejection]);
  }
  await consumer.disconnect();
});

test('a member of a group prints what the group has not read, and leaves when it is stopped', async () => {
  const read = 'consume web --group printer --from-beginning';
  expect((await run(`${read} --max-messages 3`)).stdout).toBe('old 0\nold 1\nold 2\n');
  const member = start(read.split(' '), bootstrap);
  const lines: string[] = [];
  for await (const line of createInterface({ input: member.stdout! })) {
    lines.push(line);
    if (line === 'new') member.kill('SIGINT');
  }
  expect(member.exitCode ?? (await once(member, 'exit'))[0]).toBe(0);
  expect([lines[0], lines.length]).toEqual(['old 3', RECORDS - 2]);
  expect((await run('groups describe printer')).stdout).toMatch(/^printer {2}Empty, consumer .* 0 members, lag 0$/m);
  expect(await run(`${read} --partition 1`)).toMatchObject({ code: 64, stdout: '' });
});

test('a member reports that its topic was deleted, and consumes the recreated topic', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  const create = async (value: string) => {
    await client.admin.createTopic({ name: 'brief', partitions: 1 });
    await client.producer().send({ topic: 'brief', value });
  };
  await create('first');
  const member = start('consume brief --group patient --from-beginning --max-messages 2'.split(' '), cluster.bootstrap);
  const ended = once(member, 'close');
  const lines = createInterface({ input: member.stdout! })[Symbol.asyncIterator]();
  expect((await lines.next()).value).toBe('first');
  await client.admin.deleteTopics(['brief']);
  const [note] = await once(createInterface({ input: member.stderr! }), 'line');
  expect(note).toBe("still waiting: topic 'brief' was deleted; recreate it with moldau topics create brief");
  await create('second');
  expect([(await lines.next()).value, await ended]).toEqual(['second', [0, null]]);
});

test('records that stdout did not accept are not committed', async () => {
  const member = start('consume web --group head --from-beginning'.split(' '), bootstrap);
  member.stdout!.destroy();
  expect(await once(member, 'exit')).toEqual([0, null]);
  expect((await run('groups describe head')).stdout).toMatch(/^head {2}Empty, .* 0 members, lag 11$/m);
  expect((await run('consume web --group head --from-beginning --max-messages 1')).stdout).toBe('old 0\n');
});

test("offsets are reset with each option of Kafka's tool, and only with --execute", async () => {
  expect(await reset('--topic web --to-offset 4')).toEqual([4, 0]);
  expect((await run('groups describe billing')).stderr).toBe("moldau: no group 'billing'; see moldau groups list\n");
  const made = await run('groups reset-offsets billing --topic web --to-offset 4 --execute');
  expect(made.stdout).toMatch(/^web +0 +- +4$/m);
  expect(made.stderr).toBe("there is no group 'billing' yet; it will be created\n");

  const saved = join(cluster.directory, 'offsets.csv');
  writeFileSync(saved, '\ufeffweb;0;6\r\n');
  const ways = [
    ['--topic web --to-earliest', [0, 0]],
    ['--all-topics --to-latest', [11, 0]],
    ['--all-topics --to-current', [4, 0]],
    ['--topic web:0 --shift-by 3', [7]],
    ['--topic web:0 --shift-by -9', [0]],
    ['--topic web:0 --to-offset 99', [11]],
    ['--topic web:0 --to-datetime 2026-02-01', [10]],
    ['--topic web:0 --by-duration PT1H', [10]],
    ['--topic web:0 --by-duration 0', [11]],
    [`--from-file ${saved}`, [6]],
  ] as const;
  for (const [how, offsets] of ways) expect([how, await reset(how)]).toEqual([how, offsets]);

  const { partitions } = await json('groups describe billing');
  expect(partitions).toMatchObject([
    { group: 'billing', topic: 'web', partition: 0, currentOffset: 4, logEndOffset: 11, lag: 7, consumerId: null },
    { topic: 'web', partition: 1, currentOffset: 0, logEndOffset: 0, lag: 0, lagMs: 0 },
  ]);
  const age = Date.now() - Date.UTC(2026, 0, 31);
  expect(Math.abs((partitions as { lagMs: number }[])[0]!.lagMs - age)).toBeLessThan(60_000);
});

test('an unknown group setting is rejected, and not reported as stored', async () => {
  const { code, stderr } = await run('configs alter group billing --set session.timeout.ms=50000');
  expect(code).toBe(2);
  expect(stderr).toMatch(/^moldau: group billing \(session.timeout.ms: no such setting.*\n$/);
});

test("a group's offsets can be deleted, and then the group", async () => {
  await reset('--topic web --to-earliest --execute', 'mail');
  expect((await run('groups delete-offsets mail --topic web:1')).stdout).toBe('deleted the offsets of 1 partitions\n');
  expect((await json('groups describe mail')).partitions).toMatchObject([{ topic: 'web', partition: 0 }]);
  expect(await run('groups delete mail gone')).toEqual({
    code: 1,
    stdout: 'deleted mail\n',
    stderr: "moldau: no group 'gone'; see moldau groups list\n",
  });
  expect((await json('groups list')).groups).not.toContainEqual(expect.objectContaining({ group: 'mail' }));
});

test('a group has settings of its own', async () => {
  await run('configs alter group slow --set consumer.heartbeat.interval.ms=6000');
  const { stdout } = await run('configs describe group slow');
  expect(stdout).toMatch(/^consumer.heartbeat.interval.ms +6000 +group$/m);
  expect((await run('configs alter group slow --set consumer.heartbeat.interval.ms=1')).stderr).toMatch(/heartbeat/);
  await run('configs alter group slow --remove consumer.heartbeat.interval.ms');
  expect((await run('configs describe group slow')).stdout).not.toContain('6000');
});

test('redrive sends each dead letter back to its original topic once', async () => {
  for (const topic of ['orders', 'repair', 'failed']) await run(`topics create ${topic} --partitions 2`);
  const headers = ['a', 'a'].map((name) => [name, null]);
  const letter = (value: string, origin: unknown[][]) =>
    `${JSON.stringify({ value, headers: [...headers, ...origin] })}\n`;
  const origin = [
    ['x-original-topic', 'orders'],
    ['x-original-partition', '1'],
  ];
  await run(
    'produce failed --format json',
    letter('one', origin) + letter('two', [...origin, ['moldau.redriven', '2']]),
  );
  const plan = await run('redrive failed');
  expect(plan.stdout).toMatch(/^orders +2 +1$/m);
  expect(plan.stdout).toMatch(/^nothing was sent; add --execute to send them$/m);
  expect((await json('redrive failed --execute')).sent).toBe(2);
  expect((await json('redrive failed --execute')).sent).toBe(0);
  const { stdout } = await run('consume orders --from-beginning --partition 1 --timeout 300 --format json');
  const records = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(records.map(({ value, headers }) => [value, headers])).toEqual([
    ['one', [...headers, ...origin, ['moldau.redriven', '1']]],
    ['two', [...headers, ...origin, ['moldau.redriven', '3']]],
  ]);

  await run('produce failed', 'of unknown origin\n');
  const stray = await run('redrive failed --execute');
  expect([stray.code, stray.stdout]).toEqual([2, '']);
  expect(stray.stderr).toMatch(
    /^moldau: the record at failed-\d offset \d has no x-original-topic header .*; use --to TOPIC to send all records to one topic\n$/,
  );
  expect((await json('redrive failed --to repair --execute')).sent).toBe(1);

  await run('topics create tight --config max.message.bytes=200');
  const incompressible = randomBytes(300).toString('base64');
  await run('produce failed --partition 0', `one\n${incompressible}\ntwo\n`);
  const tight = await run('redrive failed --to tight --execute');
  expect([tight.code, tight.stdout]).toEqual([1, expect.stringMatching(/^2 records sent back, 1 rejected$/m)]);
  expect(tight.stderr).toMatch(/^moldau: failed-0 offset \d+ was skipped: .*MESSAGE_TOO_LARGE/);
  expect((await json('redrive failed --to tight --execute')).sent).toBe(0);
});
