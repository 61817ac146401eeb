import { once } from 'node:events';
import { topic } from '@moldau/client';
import { mapConcurrently } from '@moldau/core';
import { schemaRegistry } from '@moldau/schemas';
import { scaled } from '@moldau/test-kit';
import { expect, onTestFinished, test } from 'vitest';
import { moldau, start } from '../../kit/programs/moldau.ts';
import { asOtherVendor, intercept, record, startRegistry, type TestRegistry } from './command-registries.ts';

const copyWords = (from: string, to: string) => ['schemas', 'copy', '--from', from, '--to', to];
const copy = (from: string, to: string, ...flags: string[]) => moldau([...copyWords(from, to), ...flags]);
const ended = (code: number, message = '') => ({ code, stderr: expect.stringContaining(message) });
const setMode = (registry: TestRegistry, mode: string) => registry.send('PUT', '/mode?force=true', { mode });

/** A referrer has a lower id than its reference, both are soft-deleted, and the id 900 is deleted permanently. */
async function startSource(): Promise<TestRegistry> {
  const source = await startRegistry();
  await setMode(source, 'IMPORT');
  const guid = '01234567-89ab-cdef-0123-456789abcdef';
  await source.register('shop/money', { schema: ` ${record('Money').schema}\n`, id: 7, version: 4, guid });
  const references = [{ name: 'Money', subject: 'shop/money', version: 4 }];
  await source.register('bill', { ...record('Bill', [{ name: 'sum', type: 'Money' }]), references, id: 3, version: 1 });
  await source.register('bill', { ...record('Bill'), metadata: { properties: { owner: 'a' } }, id: 8, version: 3 });
  await source.register('gone', { ...record('Gone'), id: 900 });
  for (const path of ['bill/versions/1', 'shop%2Fmoney', 'gone', 'gone?permanent=true'])
    await source.send('DELETE', `/subjects/${path}`);
  await source.send('PUT', '/config', { compatibility: 'FULL' });
  await source.send('PUT', '/config/bill', { compatibility: 'NONE', normalize: true });
  await source.send('PUT', '/mode/bill', { mode: 'READONLY' });
  await setMode(source, 'READONLY');
  return source;
}

const VERSIONS = scaled(200, 10_000);

test(`a copy of ${VERSIONS} versions is killed and resumed, and old records decode`, async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  const fields = [{ name: 'n', type: 'int' }];
  const schemaOf = (n: number) => record('Order', [{ name: `f${n}`, type: 'int', default: 5 }, ...fields]);
  const subjectOf = (n: number) => `s${Math.floor(n / 10)}`;
  const orders = ({ url }: TestRegistry, { schema }: { schema: string }, subject?: string) =>
    topic('orders', { value: schemaRegistry({ url, register: false }).avro(schema, { subject }) });
  const numbers = Array.from({ length: VERSIONS }, (_, n) => n);
  await setMode(source, 'IMPORT');
  await mapConcurrently(numbers, 64, (n) =>
    source.register(subjectOf(n), { ...schemaOf(n), id: VERSIONS - n, version: (n % 10) + 1 }),
  );
  await setMode(source, 'READONLY');
  const client = await source.cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  const [producer, sent] = [client.producer(), numbers.filter((n) => n % 97 === 0)];
  for (const n of sent) await producer.send({ topic: orders(source, schemaOf(n), subjectOf(n)), value: { n } });

  let imports = 0;
  const deadly = await intercept(target, ({ method, forward }) => {
    if (method === 'POST' && ++imports > VERSIONS / 2) child.kill('SIGKILL');
    return forward();
  });
  const child = start([...copyWords(source.url, deadly), '--finish']);
  expect(await once(child, 'exit')).toEqual([null, 'SIGKILL']);
  expect(await target.get('/mode')).toEqual({ mode: 'IMPORT' });
  const report = JSON.parse((await copy(source.url, target.url, '--finish', '--json')).stdout);
  expect(report).toMatchObject({ versions: VERSIONS, mode: 'READWRITE' });
  expect(report.imported).toSatisfy((count: number) => count > 0 && count < VERSIONS);
  expect(await target.all()).toHaveLength(VERSIONS);
  expect(await target.all()).toEqual(await source.all());

  const consumer = client.consumer({ topics: [orders(target, record('Order', fields))], from: 'beginning' });
  const values: unknown[] = [];
  while (values.length < sent.length) values.push(...(await consumer.poll()).map(({ value }) => value));
  expect(values).toEqual(sent.map((n) => ({ n })));
});

test('a copy that fails after each of its writes keeps everything, and enables writes last', async () => {
  await using source = await startSource();
  await using target = await startRegistry();
  const seen = new Set<string>();
  const failing = await intercept(target, async ({ method, path, forward }) => {
    const response = await forward();
    if (method === 'GET' || seen.has(method + path)) return response;
    seen.add(method + path);
    throw { status: 400 };
  });
  for (let runs = 1; (await copy(source.url, failing, '--finish')).code !== 0; runs++) {
    expect(runs).toBeLessThanOrEqual(seen.size);
    expect(await target.get('/mode')).toEqual({ mode: seen.has('PUT/mode') ? 'READWRITE' : 'IMPORT' });
  }
  expect([...seen].at(-1)).toBe('PUT/mode');
  for (const path of ['/schemas?deleted=true', '/config', '/config/bill', '/mode/bill'])
    expect(await target.get(path)).toEqual(await source.get(path));
  expect(await target.register('new', record('New'))).toMatchObject({ id: 901 });
});

test('obstacles are reported before any write, and a target in use needs --force', async () => {
  await using source = await startSource();
  await using target = await startRegistry();
  expect(await copy(target.url, source.url)).toMatchObject(ended(2, 'the source lists no schema'));
  await target.register('own', record('Own'));
  const withFields = (fields: object) => (page: object[]) => page.map((each) => ({ ...each, ...fields }));
  const cases: [string, (response: never) => unknown, string][] = [
    ['/contexts', () => ['.', '.eu'], 'the context .eu'],
    ['/config/bill', () => ({ compatibilityGroup: 'major' }), 'the config of bill has compatibilityGroup'],
    ['/mode/bill', () => ({ mode: 'READWRITE' }), 'still accepts changes to bill'],
    ['/mode', () => ({ mode: 'READWRITE' }), 'needs a read-only source'],
    ['/schemas', withFields({ ruleSet: { domainRules: [{ name: 'encrypt' }] } }), 'bill version 3 has rules'],
    ['/schemas', withFields({ references: [{ name: 'X', subject: 'x', version: 1 }] }), 'does not list'],
  ];
  for (const [route, change, message] of cases) {
    const url = await intercept(source, ({ path, forward }) =>
      forward().then((response) => (path.split('?')[0] === route ? change(response as never) : response)),
    );
    expect(await copy(url, target.url, '--force', '--finish')).toMatchObject(ended(2, message));
  }
  expect(await copy(source.url, target.url)).toMatchObject(ended(2, 'the target is in use'));
  await target.register('second', record('Second'));
  await target.register('third', record('Third'));
  expect(await copy(source.url, target.url, '--force')).toMatchObject(
    ended(2, 'the id 3 of bill version 1 names another'),
  );
  expect(await target.get('/subjects?deleted=true')).toEqual(['own', 'second', 'third']);
  expect(await target.get('/mode')).toEqual({ mode: 'READWRITE' });
});

test('--follow copies changes until --finish, and the copy can return', async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  await source.register('a', record('A'));
  await source.send('PUT', '/config/a', { compatibility: 'NONE' });
  const follower = start([...copyWords(source.url, target.url), '--follow', '--interval', '100ms']);
  onTestFinished(() => void follower.kill('SIGKILL'));
  const exit = once(follower, 'exit');
  await expect.poll(() => target.get('/config/a')).toEqual({ compatibilityLevel: 'NONE' });
  await source.register('a', record('B'));
  await source.send('DELETE', '/config/a');
  await source.send('DELETE', '/subjects/a/versions/1');
  await expect.poll(target.all).toEqual(await source.all());
  await setMode(source, 'READONLY_OVERRIDE');
  await target.register('a', { ...record('Stray'), id: 50, version: 9 });
  expect(await copy(source.url, target.url, '--finish')).toMatchObject(ended(1, 'only the target has a version 9'));
  await target.send('DELETE', '/subjects/a/versions/9');
  expect(await copy(source.url, target.url, '--finish')).toMatchObject(ended(0));
  expect(await exit).toEqual([0, null]);
  await expect(target.get('/config/a')).rejects.toMatchObject({ status: 404 });

  await target.register('later', record('Later'));
  await setMode(target, 'READONLY');
  expect(await copy(target.url, source.url, '--finish', '--force')).toMatchObject(ended(0));
  expect(await source.all()).toEqual(await target.all());
});

test('--follow fails if its target is replaced by an empty one, and a registry is not copied into itself', async () => {
  await using source = await startSource();
  await using target = await startRegistry();
  await using empty = await startRegistry();
  let isReplaced = false;
  const url = await intercept(target, ({ method, path, forward }) =>
    isReplaced && method === 'GET' ? empty.get(path) : forward(),
  );
  const following = copy(source.url, url, '--follow', '--interval', '100ms');
  await expect.poll(() => target.get('/config/bill')).toBeDefined();
  isReplaced = true;
  expect(await following).toMatchObject(ended(1, 'the target lacks bill version 3'));

  const alias = await intercept(source, ({ forward }) => forward());
  expect(await copy(source.url, alias, '--force', '--finish')).toMatchObject(ended(2, 'the same registry'));
  for (const path of ['/mode', '/mode/bill']) expect(await source.get(path)).toEqual({ mode: 'READONLY' });
});

test('a source with short pages, and without deletion marks, a policy or its highest id, is copied whole', async () => {
  await using source = await startSource();
  await using target = await startRegistry();
  const url = await asOtherVendor(source, ['deleted', 'compatibilityPolicy', 'maxId']);
  expect(await copy(url, target.url, '--finish')).toMatchObject(ended(0));
  expect(await target.all()).toEqual((await source.all()).map((each) => ({ ...each, schema: expect.any(String) })));
  expect(await target.get('/config')).toMatchObject({ compatibilityLevel: 'FULL', compatibilityPolicy: 'STRICT' });
  expect(await target.register('new', record('New'))).toMatchObject({ id: 100_009 });
});

test("another vendor's target becomes writable only when it cannot reuse an id", async () => {
  await using source = await startSource();
  await using target = await startRegistry();
  const [url, silent] = [await asOtherVendor(target, ['compatibilityPolicy']), await asOtherVendor(target, ['maxId'])];
  expect(await copy(source.url, url, '--finish')).toMatchObject(ended(1, 'has not kept the guid of shop/money'));
  expect(await copy(source.url, silent, '--finish', '--accept-new-guids')).toMatchObject(ended(1, 'does not confirm'));
  expect(await target.get('/mode')).toEqual({ mode: 'IMPORT' });
  expect(await copy(source.url, url, '--finish', '--accept-new-guids')).toMatchObject(
    ended(0, 'no compatibilityPolicy'),
  );
  expect(await target.register('new', record('New'))).toMatchObject({ id: 902 });
  expect(await moldau(['schemas', 'skip-ids', '--url', url])).toMatchObject(ended(2, "only Moldau's"));
});

test('moldau copy leaves the topic of the registry out, and names the command for it', async () => {
  await using source = await startSource();
  await using target = await startRegistry();
  await moldau(['produce', 'orders', '--create'], 'a\n', source.cluster.bootstrap);
  const words = [
    'copy',
    '--from',
    source.cluster.bootstrap,
    '--to',
    target.cluster.bootstrap,
    '--until-end',
    '--topics',
  ];
  expect(await moldau([...words, '.*'])).toMatchObject(ended(0, 'use moldau schemas copy'));
  expect(await moldau([...words, '_moldau-schemas'])).toMatchObject(ended(2, 'use moldau schemas copy'));
  expect(await target.all()).toEqual([]);
});

test('a copy warns of the subjects that cannot evolve as they are, and a namespace with a hyphen can', async () => {
  await using source = await startRegistry();
  await using target = await startRegistry();
  const [invalid, note] = [null, ''].map((value) => [{ name: 'note', type: 'string', default: value }]);
  await setMode(source, 'IMPORT');
  await source.register('hyphen', { ...record('shop-db.public.Value'), id: 1 });
  await source.register('corrected', { ...record('A', invalid), id: 2, version: 1 });
  await source.register('corrected', { ...record('A', note), id: 3, version: 2 });
  await source.register('avro', { ...record('B', invalid), id: 4 });
  await source.register('json', { schemaType: 'JSON', schema: '{"examples": 1}', id: 5 });
  const schema = 'syntax = "proto3"; message M { int32 a_b = 1; int32 aB = 2; }';
  await source.register('protobuf', { schemaType: 'PROTOBUF', schema, id: 6 });
  await setMode(source, 'READONLY');
  const { code, stderr } = await copy(source.url, target.url, '--finish');
  expect([code, stderr.match(/\w+(?= version \d is copied, but)/g)?.sort()]).toEqual([0, ['avro', 'json', 'protobuf']]);
  expect(await target.register('hyphen', record('shop-db.public.Value', note))).toMatchObject({ id: 7 });
});
