// A redrive of selected dead letters, through the SDK and the command.
import type { Cluster, RedriveOptions } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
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
  expect(await client.admin.groupOffsets('redrive.dlq.mail')).toMatchObject([{ offset: 7, metadata: '' }]);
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
  expect(await client.admin.groupOffsets('redrive.dlq.marked')).toMatchObject([{ offset: 9, metadata: '' }]);
});

test('a selection that the group cannot store is rejected by its plan', async () => {
  await withLetters('scattered', 2100);
  await expect(redrive('scattered', { select: ({ offset }) => offset % 2 === 1 })).rejects.toThrow(/select fewer/);
  expect(await redrive('scattered', { select: ({ offset }) => offset % 2 === 1 && offset < 2000 })).toMatchObject({
    sent: 1000,
  });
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

test.each([
  [['--offset', '1'], /--offset needs --partition/],
  [['--partition', '2'], /has no partition 2/],
  [['--partition', '1'], /the selection selects no letter/],
  [['--partition', '0', '--offset', '1,30'], /--offset 30 selects no letter/],
  [['--partition', '0', '--offset', '2-1'], /--offset 2-1: expected/],
  [['--partition', '0', '--offset', ''], /--offset/],
  [['--key', 'k1', '--key', 'K2'], /--key K2 selects no letter/],
  [['--key'], /key/],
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
