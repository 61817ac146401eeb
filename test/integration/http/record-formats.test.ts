// Keys and values as other serializers write them, on a node without a schema registry.
import { murmur2 } from '@moldau/records';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { HttpClient } from '../../kit/http-client.ts';
import { moldau } from '../../kit/programs/moldau.ts';

const PARTITIONS = 7;
const hex = (digits: string) => Buffer.from(digits, 'hex');
const framed = (rest: Buffer | string) => Buffer.concat([hex('0000000001'), Buffer.from(rest)]);
const record = (fields: object) =>
  JSON.stringify({ type: 'record', name: 'R', fields: Object.entries(fields).map(([name, type]) => ({ name, type })) });

let cluster: TestCluster;
let api: HttpClient;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
  api = new HttpClient(cluster.http[0]!);
});
afterAll(() => cluster.stop());

async function fill(topic: string, partitions: number, records: readonly { key?: Buffer; value: Buffer | string }[]) {
  const client = await cluster.client();
  await client.admin.createTopic({ name: topic, partitions });
  await client.producer().sendMany(records.map((each, index) => ({ topic, timestamp: 1.7e12 + index, ...each })));
}

const found = async (topic: string, search: object) => {
  const { records, error } = await api.search(topic, { from: 'beginning', ...search });
  expect(error).toBeUndefined();
  return records;
};

test('an Avro decimal and a timestamp are shown and filtered as such', async () => {
  const schema = record({
    amount: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 },
    at: { type: 'long', logicalType: 'timestamp-millis' },
  });
  await fill('payments', 1, [{ value: hex('0404d2' + 'd00f') }, { value: hex('0264' + '00') }]);
  for (const where of ['value.amount > 10', 'value.at == "1970-01-01T00:00:01Z"', 'value.at == 1000'])
    expect(await found('payments', { as: 'avro', schema, logicalTypes: true, where })).toMatchObject([
      { decoded: '{"amount":12.34,"at":"1970-01-01T00:00:01.000Z"}' },
    ]);
  // Programs that were written for released versions get the underlying types.
  for (const where of ['value.amount == b"\\x04\\xd2"', 'string(value.at) == "1000"'])
    expect(await found('payments', { as: 'avro', schema, where })).toMatchObject([
      { decoded: '{"amount":{"base64":"BNI="},"at":1000}' },
    ]);
});

test('JSON behind the prefix of a schema registry is shown and filtered', async () => {
  const json = '{"status":502,"price":1.10}';
  await fill(
    'framed',
    1,
    [framed(json), framed('{"status":200}'), framed('2'), framed('{no')].map((value) => ({ value })),
  );
  for (const as of ['auto', 'json'])
    expect(await found('framed', { as, where: 'value.status == 502' })).toMatchObject([
      { decoded: json, value: framed(json).toString() },
    ]);
  const decoded = async (as: string) => (await found('framed', { as })).map((line) => line.decoded);
  expect(await decoded('auto')).toEqual([json, '{"status":200}', undefined, undefined]);
  expect(await decoded('json')).toEqual([json, '{"status":200}', '2', undefined]);
  expect(await decoded('text')).toEqual(Array(4).fill(undefined));
});

test('integer keys are shown, filtered, and found in their partition', async () => {
  const keys = ['000000000000002a', '8000000000000000', '0000002a', 'ffffffff'].map(hex);
  await fill(
    'numbered',
    PARTITIONS,
    keys.map((key, index) => ({ key, value: `${index}` })),
  );
  const values = async (search: object) => (await found('numbered', search)).map(({ value }) => value);
  expect(murmur2(keys[0]!) % PARTITIONS).not.toBe(murmur2(Buffer.from('42')) % PARTITIONS);
  expect(await values({ keyAs: 'int64', key: '42' })).toEqual(['0']);
  expect(await values({ keyAs: 'int64', key: '-9223372036854775808' })).toEqual(['1']);
  expect(await values({ keyAs: 'int32', key: ' 42 ' })).toEqual(['2']);
  expect(await values({ keyAs: 'int32', where: 'key < 0' })).toEqual(['3']);
  expect(await values({ keyAs: 'hex', key: '0x00 00 00 2A' })).toEqual(['2']);
  expect((await found('numbered', { keyAs: 'int64' })).map((line) => line.decodedKey ?? line.undecodedKey)).toEqual([
    '42',
    '-9223372036854775808',
    ...Array(2).fill('an int64 has 8 bytes, and the key has 4'),
  ]);
  const [plain] = await found('numbered', {});
  expect(plain).not.toHaveProperty('decodedKey');
  expect(await api.json(`GET topics/numbered/records/${plain!.partition}/0?keyAs=int64`)).toEqual({
    ...plain,
    decodedKey: '42',
  });
  expect((await api.send('GET topics/numbered/records?keyAs=int32&key=42')).text).toContain('"decodedKey":"42"');
  const redrive = { topic: 'numbered', to: 'framed', keyAs: 'int64', key: '42', dryRun: true };
  expect((await api.json('POST redrive', redrive)).topics).toEqual([{ topic: 'framed', records: 1 }]);
});

test('Avro keys are found by their JSON, with or without the prefix of a registry', async () => {
  const keySchema = record({ shop: 'string', id: 'long' });
  const keys = [hex('026154'), framed(hex('026154')), hex('026156')];
  await fill(
    'composite',
    PARTITIONS,
    keys.map((key, index) => ({ key, value: `${index}` })),
  );
  const search = { keyAs: 'avro', keySchema };
  expect(await found('composite', { ...search, key: '{ "id": 42, "shop": "a" }' })).toMatchObject(
    ['0', '1'].map((value) => ({ value, decodedKey: '{"shop":"a","id":42}' })),
  );
  expect(await found('composite', { ...search, where: 'key.id > 42' })).toMatchObject([{ value: '2' }]);
  expect((await found('composite', { keyAs: 'avro', keySchema: '"double"' }))[0]!.undecodedKey).toMatch(
    /^the key does not fit/,
  );
  await fill('named', PARTITIONS, [{ key: framed(hex('06746561')), value: '' }]);
  for (const key of ['tea', '"tea"'])
    expect(await found('named', { keyAs: 'avro', keySchema: '"string"', key })).toHaveLength(1);
});

test.each([
  [{ keyAs: 'int32', key: '2147483648' }, /int32.*-2147483648 to 2147483647/],
  [{ keyAs: 'int64', key: '4.2' }, /not an int64/],
  [{ keyAs: 'hex', key: '2a4' }, /not hex/],
  [{ keyAs: 'avro' }, /needs a schema.*keySchema/],
  [{ keyAs: 'avro', keySchema: '{"type":"x"}' }, /the key schema cannot be used/],
  [{ keySchema: '"string"' }, /keySchema.*keyAs/],
])('the search %o is rejected with its cause', async (search, message) => {
  const { status, text } = await api.send('POST topics/framed/search', search);
  expect([status, text]).toEqual([400, expect.stringMatching(message)]);
});

test('deleting records of a compacted topic names cleanup.policy', async () => {
  await api.json('POST topics', { name: 'state', partitions: 1, configs: { 'cleanup.policy': 'compact' } });
  await (await cluster.client()).producer().send({ topic: 'state', key: 'k', value: 'v' });
  const { partitions } = await api.json('DELETE topics/state/records', { partitions: [{ partition: 0, before: -1 }] });
  expect(partitions[0].error).toMatchObject({
    code: 'POLICY_VIOLATION',
    why: expect.stringContaining('cleanup.policy'),
    do: expect.stringContaining('compact,delete'),
  });
});

test('commands name the limit for a group id of 40,000 bytes', async () => {
  const group = 'g'.repeat(40_000);
  for (const words of [
    ['consume', 'framed', '--group', group],
    ['groups', 'reset-offsets', group, '--topic', 'framed', '--to-earliest', '--execute'],
    ['groups', 'describe', group],
    ['groups', 'delete', group],
  ]) {
    const { code, stdout, stderr } = await moldau(words, '', cluster.bootstrap);
    expect(code).not.toBe(0);
    expect((stdout + stderr).replace(/g{100,}/g, 'G')).toMatch(/32,767.*INVALID_GROUP_ID/s);
  }
});

test('the SDK rejects an id beyond the limit without retrying until its timeout', async () => {
  const { admin } = await cluster.client({ defaultApiTimeoutMs: 3_600_000 });
  const id = 'g'.repeat(40_000);
  await expect(admin.deleteGroups([id])).rejects.toThrow(/^the group id has 40,000 bytes.*INVALID_GROUP_ID/);
  await expect(admin.describeTransactions([id])).rejects.toThrow(/^the transactional id has 40,000 bytes/);
  const set = { 'consumer.session.timeout.ms': '50000' };
  await expect(admin.alterConfigs({ type: 'group', name: id }, { set })).rejects.toThrow(/32,767.*INVALID_GROUP_ID/);
});
