// A redrive of selected dead letters, through the SDK and the command.
import type { Cluster, RedriveOptions } from '@moldau/client';
import { groupRecords } from '@moldau/kafka-protocol';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { GroupMember } from '../../../packages/client/src/consumer/group/group-member.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';

let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
  client = await cluster.client();
  await withLetters('wrong', 3, 2);
});
afterAll(() => cluster.stop());

/** Letter N has the value N and the key `kN`. The even ones are from the queue `even`. */
function letter(topic: string, number: number) {
  const queue = number % 2 === 0 ? 'even' : 'odd';
  const headers = Object.entries({ topic, group: queue, message: `Error: status ${500 + number}` });
  return {
    topic: `dlq.${topic}`,
    partition: 0,
    key: `k${number}`,
    value: String(number),
    headers: headers.map(([name, value]) => [`__dlq.errors.${name}`, value] as const),
  };
}

async function withLetters(topic: string, count: number, partitions = 1): Promise<void> {
  await client.admin.createTopics([
    { name: topic, partitions: 1 },
    { name: `dlq.${topic}`, partitions },
  ]);
  await using producer = client.producer();
  await producer.sendMany(Array.from({ length: count }, (_, number) => letter(topic, number)));
}

const sentTo = async (topic: string) => (await cluster.records(topic)).map(({ value }) => Number(value));
const run = (...words: string[]) => moldau(words, '', cluster.bootstrap);
const redrive = async (topic: string, options?: RedriveOptions) =>
  (await client.planRedrive(`dlq.${topic}`, options)).execute();
const only = (...numbers: number[]): RedriveOptions => ({ select: ({ value }) => numbers.includes(Number(value)) });
const NO_RANGES = expect.stringMatching(/^redriven:1:[\w-]{22}:\d+:$/);
const numbers = (count: number, first = 0) => Array.from({ length: count }, (_, at) => first + at);

test('a plan sends its own letters once, and a later redrive sends exactly the others', async () => {
  await withLetters('mail', 6);
  const plan = await client.planRedrive('dlq.mail', { select: async (_, { queue }) => queue === 'odd' });
  expect(plan).toMatchObject({ destinations: [{ topic: 'mail', records: 3, queues: ['odd'] }], unselected: 3 });
  expect(await sentTo('mail')).toEqual([]);
  await client.producer().send(letter('mail', 7));
  expect(await plan.execute()).toEqual({ sent: 3, rejected: 0 });
  expect(await plan.execute()).toEqual({ sent: 0, rejected: 0 });
  await redrive('mail', only(0, 1));
  await redrive('mail');
  expect(await sentTo('mail')).toEqual([1, 3, 5, 0, 2, 4, 7]);
  expect(await client.admin.groupOffsets('redrive.dlq.mail')).toMatchObject([{ offset: 7, metadata: NO_RANGES }]);
});

test('an interrupted redrive of all letters keeps the later selected ones marked', async () => {
  await withLetters('long', 0);
  const withoutRecord = { ...letter('long', 0), key: null, value: null };
  await client.producer().sendMany([withoutRecord, ...Array.from({ length: 600 }, (_, at) => letter('long', at + 1))]);
  await redrive('long', only(590));
  const stop = new AbortController();
  const plan = await client.planRedrive('dlq.long');
  expect(plan.skipped).toEqual([expect.stringContaining('dlq.long-0 offset 0 will be skipped')]);
  const { sent, rejected } = await plan.execute({ signal: stop.signal, onSkipped: () => stop.abort() });
  expect([sent < 500, rejected]).toEqual([true, 1]);
  expect(await redrive('long')).toEqual({ sent: 599 - sent, rejected: 0 });
  expect((await sentTo('long')).length).toBe(600);
});

test('transaction markers and deleted letters do not hold back the offset', async () => {
  await withLetters('marked', 2);
  await using producer = client.producer({ transactionalId: 'marked' });
  for (const number of [2, 3, 4]) await producer.transaction((tx) => tx.send(letter('marked', number)));
  await expect.poll(async () => (await client.planRedrive('dlq.marked')).destinations[0]!.records).toBe(5);
  await redrive('marked', only(3));
  const leader = await KafkaConversation.open(Number(cluster.bootstrap.split(':').at(-1)));
  const topics = [{ name: 'dlq.marked', partitions: [{ partitionIndex: 0, offset: 2 }] }];
  await leader.request('deleteRecords', { topics, timeoutMs: 30_000 }).finally(() => leader.close());
  await redrive('marked');
  await client.producer().send(letter('marked', 5));
  await redrive('marked');
  expect(await sentTo('marked')).toEqual([3, 2, 4, 5]);
  expect(await client.admin.groupOffsets('redrive.dlq.marked')).toMatchObject([{ offset: 9, metadata: NO_RANGES }]);
});

test.each([
  ['some', 6, [0, 1, 3, 4, 5], [6, 7, 8, 9]],
  ['all', 10, [0, 1, 3, 4, 5, 6, 7, 8, 9], []],
])('a redrive reports its letters if %s were deleted after its plan', async (which, offset, deleted, left) => {
  const name = `expired-${which}`;
  await withLetters(name, 10);
  const plan = await client.planRedrive(`dlq.${name}`);
  await redrive(name, only(2));
  await client.admin.deleteRecords([{ topic: `dlq.${name}`, partition: 0, offset }]);
  const lines: string[] = [];
  const outcome = await plan.execute({ onSkipped: (line) => lines.push(line) });
  expect(outcome).toEqual({ sent: left.length, rejected: deleted.length });
  expect(lines).toEqual(deleted.map((at) => expect.stringContaining(`-0 offset ${at} was skipped: it was deleted`)));
  expect(await sentTo(name)).toEqual([2, ...left]);
});

test('a selection that the group cannot store is rejected by its plan', async () => {
  await withLetters('scattered', 2100);
  await expect(redrive('scattered', { select: ({ offset }) => offset % 2 === 1 })).rejects.toThrow(/select fewer/);
  expect(await redrive('scattered', { select: ({ offset }) => offset % 2 === 1 && offset < 2000 })).toMatchObject({
    sent: 1000,
  });
});

test('a selection is rejected by its plan if only its final progress would fit', async () => {
  await withLetters('peak', 2600);
  await redrive('peak', { select: ({ offset }) => offset % 2 === 1 && offset > 1000 });
  const plan = client.planRedrive('dlq.peak', { select: ({ offset }) => offset % 2 === 1 || offset > 1000 });
  await expect(plan).rejects.toThrow(/select fewer/);
});

test('a low offset.metadata.max.bytes stops a selection before it sends, and no redrive of all letters', async () => {
  await using small = await startCluster({
    brokers: 1,
    settings: { 'offsets.topic.num.partitions': 1, 'offset.metadata.max.bytes': 10 },
  });
  const own = await small.client();
  await own.admin.createTopics(['low', 'dlq.low'].map((name) => ({ name, partitions: 1 })));
  await own.producer().sendMany(numbers(3).map((number) => letter('low', number)));
  const selection = await own.planRedrive('dlq.low', only(1));
  await expect(selection.execute()).rejects.toThrow(/offset.metadata.max.bytes.*select fewer/);
  expect(await small.records('low')).toEqual([]);
  expect(await (await own.planRedrive('dlq.low')).execute()).toMatchObject({ sent: 3 });
  expect((await own.planRedrive('dlq.low')).destinations).toEqual([]);
});

async function recreate(topic: string, first: number, count: number): Promise<void> {
  await client.admin.deleteTopics([`dlq.${topic}`]);
  await client.admin.createTopic({ name: `dlq.${topic}`, partitions: 1 });
  await using producer = client.producer();
  await producer.sendMany(numbers(count, first).map((number) => letter(topic, number)));
}

test.each([
  ['some', only(1, 3)],
  ['all', {}],
])('a plan for %s letters sends none of a topic that was created again', async (name, options) => {
  await withLetters(name, 4);
  const plan = await client.planRedrive(`dlq.${name}`, options);
  await recreate(name, 100, 5);
  await expect(plan.execute()).rejects.toThrow(/was deleted/);
  await redrive(name);
  expect(await sentTo(name)).toEqual(numbers(5, 100));
});

/** Calls `meanwhile` once, when a redrive of `own` has stored progress beyond its first letter and reads it again. */
function betweenBatches(own: Cluster, meanwhile: () => Promise<unknown>) {
  const { groupOffsets } = own.admin;
  const spy = vi.spyOn(own.admin, 'groupOffsets').mockImplementation(async (group) => {
    const stored = await groupOffsets.call(own.admin, group);
    if (!stored.some(({ offset }) => offset > 0)) return stored;
    spy.mockRestore();
    await meanwhile();
    return stored;
  });
}

test('a topic that is created again during a redrive gets none of its progress', async () => {
  await withLetters('again', 600);
  const own = await cluster.client();
  const plan = await own.planRedrive('dlq.again');
  betweenBatches(own, () => recreate('again', 1000, 700));
  await expect(plan.execute()).rejects.toThrow();
  expect(await redrive('again')).toMatchObject({ sent: 700 });
});

test('a redrive of all letters whose client closes keeps the selected ones marked', async () => {
  await withLetters('closed', 700);
  await redrive('closed', only(650));
  const own = await cluster.client();
  const plan = await own.planRedrive('dlq.closed');
  betweenBatches(own, () => own.close());
  await expect(plan.execute()).rejects.toThrow();
  await redrive('closed');
  expect((await sentTo('closed')).filter((number) => number === 650)).toEqual([650]);
});

test('marks that were copied to another topic, or left at another offset, skip no letter', async () => {
  await Promise.all([withLetters('source', 6), withLetters('target', 6)]);
  await redrive('source', only(0, 1, 4));
  const [{ metadata } = { metadata: '' }] = await client.admin.groupOffsets('redrive.dlq.source');
  for (const [name, offset] of [
    ['target', 2],
    ['source', 1],
  ] as const) {
    await client.admin.alterGroupOffsets(`redrive.dlq.${name}`, [
      { topic: `dlq.${name}`, partition: 0, offset, metadata },
    ]);
    expect(await redrive(name)).toMatchObject({ sent: 6 - offset });
  }
});

test.each([1, 2])('redrives that run at once on %i partitions send each letter once', async (partitions) => {
  const name = `rivals-${partitions}`;
  await withLetters(name, 0, partitions);
  await client.producer().sendMany(numbers(8).map((at) => ({ ...letter(name, at), partition: at % partitions })));
  const atOnce = async (...selections: RedriveOptions[]) => {
    const plans = await Promise.all(selections.map((options) => client.planRedrive(`dlq.${name}`, options)));
    await Promise.all(plans.map((plan) => plan.execute()));
    return (await sentTo(name)).sort();
  };
  expect(await atOnce(only(2, 3), only(4, 5), only(4, 5))).toEqual([2, 3, 4, 5]);
  expect(await atOnce(only(7), {})).toEqual(numbers(8));
  expect(await redrive(name)).toMatchObject({ sent: 0 });
});

test("a selection keeps its marks if the coordinator drops the metadata of a member's commit", async () => {
  await withLetters('older', 4);
  const { commit } = GroupMember.prototype;
  using _ = vi.spyOn(GroupMember.prototype, 'commit').mockImplementation(function (this: GroupMember, offsets, until) {
    const stripped = offsets.map((each) => ({ ...each, metadata: '', retentionMs: 0 }));
    return commit.call(this, stripped, until);
  });
  for (const options of [only(3), only(1), {}]) await redrive('older', options);
  expect(await sentTo('older')).toEqual([3, 1, 0, 2]);
});

test('each commit of a redrive outlives offsets.retention.minutes', async () => {
  await withLetters('kept', 1);
  await redrive('kept');
  const expiries = (await cluster.records('__consumer_offsets')).flatMap(({ key, value }) => {
    const record = groupRecords.decode(key, value);
    const isOwn = record?.type === 'OffsetCommit' && record.key.group === 'redrive.dlq.kept';
    return isOwn ? [record.value!.expireTimestamp] : [];
  });
  expect(expiries.map((at) => at > Date.now() + 99 * 365 * 86_400_000)).toEqual([true]);
});

test('the command repeats a selection of which a part was sent before', async () => {
  await withLetters('rest', 8);
  await redrive('rest', only(0, 3));
  for (const selection of [
    ['--offset', '0,3,4'],
    ['--key', 'k0', '--key', 'k3', '--key', 'k6'],
  ])
    expect(await run('redrive', 'dlq.rest', ...selection, '--execute')).toMatchObject({ code: 0 });
  expect(await sentTo('rest')).toEqual([0, 3, 4, 6]);
});

test("the client's own defaults do not apply, and an unselected letter needs no origin", async () => {
  await withLetters('own', 2);
  await client.producer().send({ topic: 'dlq.own', value: '9' });
  const other = await cluster.client({ groupId: 'billing', transactionalId: 'billing-1', autoOffsetReset: 'none' });
  expect(await (await other.planRedrive('dlq.own', only(1))).execute()).toEqual({ sent: 1, rejected: 0 });
  await expect(other.planRedrive('dlq.own')).rejects.toThrow(/dlq.own-0 offset 2 has no x-original-topic.*`to`/);
});

test('the command selects by offset, key, queue and error, and a reset brings all letters back', async () => {
  await withLetters('cli', 10);
  const preview = await run('redrive', 'dlq.cli', '--offset', '1, 3-4');
  expect(preview.stdout).toMatch(/cli +3 +0\n.*leaves 7 letters.*\nnothing was sent/);
  for (const selection of [
    ['--offset', '1, 3-4'],
    ['--key', 'k9', '--key', 'k7'],
    ['--error', 'status 502'],
    ['--queue', 'even', '--offset', '5-7', '--partition', '0'],
    [],
  ])
    expect(await run('redrive', 'dlq.cli', ...selection, '--execute')).toMatchObject({ code: 0 });
  expect(await sentTo('cli')).toEqual([1, 3, 4, 7, 9, 2, 6, 0, 5, 8]);
  await run('groups', 'reset-offsets', 'redrive.dlq.cli', '--all-topics', '--to-earliest', '--execute');
  const { stdout } = await run('redrive', 'dlq.cli', '--key', 'k1', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ destinations: [{ records: 1 }], unselected: 9 });
});

test('the command shows the selected offsets, and warns of digits in groups of three', async () => {
  await withLetters('grouped', 235);
  for (const offset of ['1,234', '1 234', '1\u202f234']) {
    const { stderr } = await run('redrive', 'dlq.grouped', '--offset', offset);
    expect(stderr).toMatch(/warning: .* write 1234\n/);
    expect(stderr).toContain('selected offsets: 1, 234\n');
  }
  expect((await run('redrive', 'dlq.grouped', '--offset', '100-102,200')).stderr).not.toContain('warning');
});

test.each([
  [['--offset', '1'], /--offset needs --partition/],
  [['--partition', '2'], /has no partition 2/],
  [['--partition', '1'], /the selection selects no letter/],
  [['--partition', '0', '--offset', '1,30'], /--offset 30 selects no letter/],
  [['--partition', '0', '--offset', '2-1'], /--offset 2-1: expected/],
  [['--partition', '0', '--offset', ''], /--offset/],
  [['--key', 'k1', '--key', 'K2'], /--key K2 selects no letter/],
  [['--key'], /key/],
  [['--no-key'], /key/],
  [['--offset'], /offset/],
  [['--partition'], /partition/],
  [['--queue', ''], /--queue must not be empty/],
  [['--key', ''], /--key/],
  [['--error', ''], /--error/],
  [['--to', 'missing'], /no topic 'missing'.*moldau topics create missing/],
])('redrive %j names the mistake, and sends nothing', async (words, cause) => {
  const { code, stderr } = await run('redrive', 'dlq.wrong', ...words, '--execute');
  expect([code! > 1, stderr, await sentTo('wrong')]).toEqual([true, expect.stringMatching(cause), []]);
});

test.each([
  [{ select: [1, 2] }, /pass a function/],
  [{ filter: () => true }, /filter/],
  [{ to: 'dlq.wrong' }, /other than the dead-letter topic/],
])('planRedrive rejects %o', async (options, cause) => {
  await expect(client.planRedrive('dlq.wrong', options as object)).rejects.toThrow(cause);
});
