import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { text, topic } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const LIMIT = 1_048_588;

let cluster: TestCluster;
beforeAll(async () => {
  cluster = await startCluster({
    brokers: 1,
    settings: { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 },
  });
});
afterAll(() => cluster.stop());

/** Makes the handler fail for the given record, and runs until it has handled the next one. */
async function failFor(topic: string, record: { key?: Buffer; value: Buffer }, configs: Record<string, string> = {}) {
  await using client = await cluster.client();
  const deadLetterTopic = `${topic}.failed`;
  await client.admin.createTopic({ name: topic });
  await client.admin.createTopic({ name: deadLetterTopic, configs });
  const producer = client.producer({ compressionType: 'zstd', maxRequestSize: 4 * LIMIT });
  await producer.send({ topic, headers: [['trace', '7']], ...record });
  await producer.send({ topic, value: 'next' });
  const ending = new AbortController();
  await client.consumer({ group: topic, topics: [topic], from: 'beginning' }).run({
    deadLetterTopic,
    signal: ending.signal,
    handle: ({ offset }) => (offset === 0 ? Promise.reject(new Error('invalid')) : ending.abort()),
  });
  const [letter] = await cluster.records(deadLetterTopic);
  return { ...letter!, headers: Object.fromEntries(letter!.headers.map(([name, value]) => [name, String(value)])) };
}

const redrive = (topic: string) =>
  moldau(['redrive', `${topic}.failed`, '--execute', '--bootstrap', cluster.bootstrap]);

test('a dead letter that fits only when it is compressed is written whole, and can be redriven', async () => {
  const value = Buffer.alloc(1_400_000, 'water');
  expect((await failFor('compressible', { value })).value!.equals(value)).toBe(true);
  expect(await redrive('compressible')).toMatchObject({ code: 0 });
  expect((await cluster.records('compressible'))[2]!.value!.equals(value)).toBe(true);
});

test('a record just below the size limit becomes a dead letter without its value, which is not redriven', async () => {
  const letter = await failFor('nearly-full', { key: Buffer.from('k'), value: randomBytes(LIMIT - 150) });
  expect([String(letter.key), letter.value!.length]).toEqual(['k', 0]);
  expect(letter.headers).toMatchObject({ trace: '7', 'x-original-offset': '0', 'x-omitted': 'value' });
  const preview = await moldau(['redrive', 'nearly-full.failed', '--bootstrap', cluster.bootstrap]);
  expect(preview.stderr).toMatch(/offset 0 will be skipped: the record was too large/);
  const { code, stderr } = await redrive('nearly-full');
  expect([code, stderr]).toEqual([1, expect.stringContaining('the original is offset 0 of nearly-full-0')]);
  expect(await cluster.records('nearly-full')).toHaveLength(2);
});

test('a record whose key fills the size limit becomes a dead letter that only names it', async () => {
  const letter = await failFor('long-key', { key: randomBytes(LIMIT - 150), value: Buffer.from('v') });
  expect([String(letter.key), letter.headers['x-omitted']]).toEqual(['long-key-0@0', 'key,value,headers']);
});

test("run warns of a compacted dead-letter topic, and keeps the handler's error when a letter is rejected", async () => {
  const warning = once(process, 'warning');
  const failing = failFor('keyless', { value: Buffer.from('v') }, { 'cleanup.policy': 'compact' });
  await expect(failing).rejects.toMatchObject({
    error: 'INVALID_RECORD',
    message: expect.stringContaining('cleanup.policy=delete'),
    cause: { message: 'invalid' },
    record: { offset: 0 },
  });
  expect((await warning)[0].message).toContain("'keyless.failed' is compacted");
});

test('a typed topic can be created and receive the dead letters, and a handler learns of its last attempt', async () => {
  await using client = await cluster.client();
  const name = 'batches';
  await client.admin.createTopic({ name });
  await client.producer().sendMany(['a', 'b'].map((value) => ({ topic: name, value })));
  const letters = topic(`${name}-typed`, { value: text });
  await client.admin.createTopic({ ...letters, partitions: 1 });
  const attempts: string[] = [];
  void client.consumer({ group: name, topics: [name], from: 'beginning' }).run({
    transactionalId: name,
    deadLetterTopic: letters,
    retries: 1,
    handleBatch(records, _, { isLastAttempt }) {
      attempts.push(`${records.map(({ value }) => value).join('')} ${isLastAttempt}`);
      throw new Error('down');
    },
  });
  await until('both dead letters are committed', async () => (await cluster.records(letters)).length === 2);
  expect(attempts).toEqual(['ab false', 'a false', 'a true', 'b false', 'b true']);
  expect((await cluster.records(letters)).map(({ value }) => value)).toEqual(['a', 'b']);
});

test.each([
  ['the producer', 1_400_000, {}],
  ['the broker', 20_000, { 'max.message.bytes': '5000' }],
])('a redrive keeps the order around letters that %s rejects uncompressed', async (_, bytes, configs) => {
  await using client = await cluster.client();
  const [name, failed] = [`order-${bytes}`, `order-${bytes}.failed`];
  await client.admin.createTopics([{ name, configs }, { name: failed }]);
  const values = ['a', 'b'.repeat(bytes), null, 'c', 'd'.repeat(bytes), 'e'.repeat(bytes), 'f'];
  const letters = values.map((value) => ({ topic: failed, key: 'k', value, headers: { 'x-original-topic': name } }));
  await client.producer({ compressionType: 'zstd', maxRequestSize: 8 * LIMIT }).sendMany(letters);
  expect(await (await client.planRedrive(failed)).execute()).toMatchObject({ sent: values.length, rejected: 0 });
  const initials = (await cluster.records(name)).map(({ value }) => value?.toString('utf8', 0, 1));
  expect(initials).toEqual(values.map((value) => value?.[0]));
});

test('a redrive stops at a letter that is too large after later ones were sent, and the next run restores the order', async () => {
  await using client = await cluster.client({ compressionType: 'snappy' });
  const [name, failed] = ['order-late', 'order-late.failed'];
  await client.admin.createTopics([{ name, configs: { 'max.message.bytes': '5000' } }, { name: failed }]);
  // Snappy shrinks the first value enough, but only zstd the second.
  const values = ['x'.repeat(9000), `y${randomBytes(3500).toString('hex')}`, 'z'];
  const letters = values.map((value) => ({ topic: failed, key: 'k', value, headers: { 'x-original-topic': name } }));
  await client.producer().sendMany(letters);
  const execute = async () => (await client.planRedrive(failed)).execute();
  await expect(execute()).rejects.toThrow(/stopped at .*offset 1.*later records a second time/);
  expect(await execute()).toMatchObject({ sent: 2, rejected: 0 });
  expect((await cluster.records(name)).map(({ value }) => value!.toString('utf8', 0, 1)).join('')).toBe('xzyz');
});

test('the plan of a redrive warns of the letters behind an open transaction', async () => {
  await using client = await cluster.client();
  await client.admin.createTopics([{ name: 'hidden' }, { name: 'hidden.failed' }]);
  const letter = { topic: 'hidden.failed', value: 'a', headers: { 'x-original-topic': 'hidden' } };
  const during = await client.producer({ transactionalId: 'hidden' }).transaction(async (tx) => {
    await tx.send(letter);
    await client.producer().send(letter);
    return await client.planRedrive(letter.topic);
  });
  expect(during.warnings).toEqual([expect.stringContaining('from hidden.failed-0 offset 0 on are left out')]);
  await until('the warning is gone', async () => (await client.planRedrive(letter.topic)).warnings.length === 0);
});
