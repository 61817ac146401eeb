import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ParsedSchema } from '@moldau/schema-formats';
import { afterAll, expect, test, vi } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { asOtherVendor, intercept, scratchDirectory, startRegistry } from './command-registries.ts';

const root = join(import.meta.dirname, '../../..');
const registry = await startRegistry();
afterAll(() => registry[Symbol.asyncDispose]());

function newProject(): string {
  const directory = scratchDirectory();
  symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'));
  writeFileSync(join(directory, 'package.json'), '{"type":"module"}');
  return directory;
}

/** Runs a command on a module that logs, keeps a timer, and imports as a project with a compiler does. */
function runOn(code: string, ...words: string[]) {
  const directory = newProject();
  writeFileSync(join(directory, 'url.ts'), `export const url: string = '${registry.url}';`);
  writeFileSync(
    join(directory, 'topics.ts'),
    `import { json, nullable, text, topic } from '@moldau/client';
    import { schemaRegistry } from '@moldau/schemas';
    import { fileDesc, messageDesc } from '@bufbuild/protobuf/codegenv2';
    import { z } from 'zod';
    import { url } from './url.js';
    const schemas = schemaRegistry({ url });
    const of = (name, shape) => topic(name, { value: nullable(schemas.json(z.object(shape))) });
    console.log('starting');
    setInterval(() => {}, 1000);
    export default [${code}];`,
  );
  return moldau(['schemas', ...words, join(directory, 'topics.ts')]);
}

test('in the example service, a field that becomes optional fails, and a new optional field passes', async () => {
  vi.stubEnv('SCHEMA_REGISTRY_URL', registry.url);
  const directory = newProject();
  cpSync(join(root, 'docs/sdk/examples/order-service'), directory, { recursive: true });
  const topics = readFileSync(join(directory, 'topics.ts'), 'utf8');
  writeFileSync(
    join(directory, 'topics.ts'),
    topics.replace("'moldau'", "'@moldau/client'").replace("'moldau/", "'@moldau/"),
  );
  const original = readFileSync(join(directory, 'schemas.ts'), 'utf8');
  const run = (command: string, suffix: string) => {
    writeFileSync(join(directory, 'schemas.ts'), original.replace('customer: z.string()', `$&${suffix}`));
    return moldau(['schemas', command, join(directory, 'topics.ts')]);
  };
  expect(await run('push', '')).toMatchObject({ code: 0 });
  const broken = await run('check', '.optional()');
  expect(broken.stdout).toContain('orders-value: consumers of version 1 would fail: customer is no longer required\n');
  expect(broken.code).toBe(1);
  const extended = await run('check', ', note: z.string().optional()');
  expect(extended.stdout).toContain('orders-value: compatible with 1 version\n');
  expect(extended.stderr).toMatch(/not checked: the key of orders.*not checked: custom refinements/s);
  expect(extended.stderr).toMatch(/not checked: undeclared properties of orders-value.* note is new/);
  expect(extended.code).toBe(0);
  expect(await registry.get('/subjects/orders-value/versions')).toEqual([1]);
});

test('check names the field of each break, and push then registers nothing', async () => {
  const topics = (isNew: boolean) => {
    const pick = (older: string, newer: string) => (isNew ? newer : older);
    const note = pick('', 'note: z.string().optional()');
    const money = `{ type: 'record', name: 'Money', fields: [{ name: 'cents', type: '${pick('int', 'long')}' }] }`;
    return `of('removal', { items: z.array(z.object({ ${pick('sku: z.string()', '')} })) }),
      of('type', { id: z.${pick('string', 'boolean')}() }),
      of('required', { ${pick('', 'tax: z.number()')} }),
      of('enum', { state: z.enum(['a', 'b', ${pick('', "'c'")}]) }),
      of('optional', { ${note} }),
      of('policy', { ${note} }),
      topic('closed', { value: schemas.json(z.strictObject({ ${note} })) }),
      topic('keyed', { key: schemas.json(z.object({ ${note} })) }),
      topic('avro', { value: schemas.avro({ type: 'record', name: 'Bill', fields: [{ name: 'sum', type: 'Money' }] },
        { references: [{ name: 'Money', schema: ${money} }] }) })`;
  };
  expect(await runOn(topics(false), 'push')).toMatchObject({ code: 0 });
  for (const name of ['type', 'required'])
    await registry.send('PUT', `/config/${name}-value`, { compatibility: 'NONE' });
  await registry.send('PUT', '/config/policy-value', { compatibilityPolicy: 'STRICT' });
  const before = await registry.all();
  const { code, stdout } = await runOn(topics(true), 'check', '--json');
  const schemas: { subject: string; breaks: { kind: string; path: string }[] }[] = JSON.parse(stdout).schemas;
  const found = schemas.map(({ subject, breaks }) => [
    subject,
    breaks.map(({ kind, path }) => `${kind} ${path}`.trim()),
  ]);
  expect(Object.fromEntries(found)).toEqual({
    'removal-value': ['forward items[].sku'],
    'type-value': ['forward id', 'backward id'],
    'required-value': ['backward tax'],
    'enum-value': ['forward state'],
    'optional-value': [],
    'policy-value': ['registry'],
    'closed-value': ['forward note'],
    'keyed-key': ['key'],
    Money: [],
    'avro-value': ['forward sum.cents'],
  });
  expect(code).toBe(1);
  expect(await runOn(topics(true), 'push', '--force')).toMatchObject({ code: 1 });
  expect(await registry.all()).toEqual(before);
});

test('check rejects a switch to a new Protobuf message, and names what it cannot see', async () => {
  const topics = (schema: string, index: number) => {
    const { serialized } = new ParsedSchema({ schemaType: 'PROTOBUF', schema, dependencies: [] }).forms();
    return `topic('switch', { value: schemas.protobuf(messageDesc(fileDesc('${serialized}'), ${index})) }),
      class { static all = new Map([[1, of('untyped', { extra: z.array(z.any()), id: z.string() })]]) }`;
  };
  const first = await runOn(topics('message A {}', 0), 'push');
  expect(first.code).toBe(0);
  for (const what of ['a switch to another', 'tombstones in untyped', 'extra of untyped-value'])
    expect(first.stderr).toContain(`not checked: ${what}`);
  const { code, stdout } = await runOn(topics('message A {} message B {}', 1), 'check');
  expect(stdout).toContain("consumers of version 1 would fail: B is the topic's new message");
  expect(code).toBe(1);
});

test('an old version counts until --since skips it or it is deleted', async () => {
  const [first, second] = ["of('old', { id: z.string() })", "of('old', { id: z.string().optional() })"];
  await runOn(first, 'push', '--url', await asOtherVendor(registry, ['compatibilityPolicy']));
  expect(await registry.get('/config/old-value')).toMatchObject({ compatibilityPolicy: 'LENIENT' });
  expect(await runOn(second, 'push', '--since', 'latest')).toMatchObject({ code: 1 });
  const forced = await runOn(second, 'push', '--force');
  expect(forced).toMatchObject({ code: 0, stdout: expect.stringContaining('old-value: registered as version 2') });
  expect(await runOn(second, 'check')).toMatchObject({ code: 1 });
  expect(await runOn(second, 'check', '--since', 'old-value=2')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('not checked: version 1 of old-value, which --since skips'),
  });
  for (const since of ['old-value=17', '3'])
    expect(await runOn(second, 'check', '--since', since)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/--since .*the newest version is 2/),
    });
  await registry.send('DELETE', '/subjects/old-value/versions/1');
  expect(await runOn(second, 'check')).toMatchObject({ code: 0 });
});

test('check fails if a key or a value has left the registry, and names the place of a key id', async () => {
  const topics = (key: string, value: string, raw: string, id: string) =>
    `topic('left', { key: ${key}, value: ${value} }), topic('raw', { ${raw} }),
    topic('moved', { key: schemas.json(z.string(), { id: '${id}' }) })`;
  const avro = "schemas.avro('string')";
  await runOn(topics(avro, avro, `key: ${avro}`, 'prefix'), 'push');
  const changed = topics('text', 'json()', '', 'header');
  const { code, stdout, stderr } = await runOn(changed, 'check');
  expect(stdout).toMatch(/left-key: .*different partitions.*\nleft-value: .*uses no registry/);
  expect(stdout).not.toContain('raw-key');
  expect(stderr).toContain('not checked: the key of raw, whose codec passes bytes on, although raw-key has versions');
  expect(stderr).toMatch(/not checked: .*keys of moved .* in a header/);
  expect(code).toBe(1);
  const ignored = ['--ignore-subject', 'left-key', '--ignore-subject', 'left-value'];
  expect(await runOn(changed, 'check', ...ignored)).toMatchObject({ code: 0 });
  expect(await runOn(changed, 'push', '--force')).toMatchObject({ code: 0 });
});

test('check names each field that it cannot compare', async () => {
  const avro = (value: string) =>
    `topic('filled', { value: schemas.avro({ type: 'record', name: 'R', fields: [{ name: 'unit', type: 'string', default: '${value}' }] }) })`;
  await runOn(
    `${avro('EUR')}, of('hidden', { at: z.coerce.date(), site: z.url(), n: z.number(), unit: z.string().default('EUR'),
      items: z.array(z.object({ size: z.int().catch(0) })) })`,
    'push',
  );
  const { code, stdout } = await runOn(
    `${avro('USD')}, of('hidden', { at: z.coerce.number(), site: z.httpUrl(), n: z.number().or(z.bigint()),
      unit: z.string().default('USD'), items: z.array(z.object({ size: z.int() })) })`,
    'check',
    '--json',
  );
  for (const what of [
    'at of hidden-value, which has a coercion',
    'site of hidden-value, which has a format',
    'n of hidden-value, which has a bigint',
    'unit of hidden-value, which has a default',
    'unit of filled-value, whose default differs from that in version 1',
    /fallbacks.* hidden-value .*items\[\]\.size/,
  ])
    expect(JSON.parse(stdout).unchecked.join('\n')).toMatch(what);
  expect(code).toBe(0);
});

test('check and push take .avsc and .proto files with their imports', async () => {
  const directory = scratchDirectory();
  const write = (name: string, content: string | object) => {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), typeof content === 'string' ? content : JSON.stringify(content));
    return join(directory, name);
  };
  const run = (command: string, ...words: string[]) => moldau(['schemas', command, '--url', registry.url, ...words]);
  const files = (avro: string, protobuf: string) => {
    write('avro/sum.avsc', { type: 'record', name: 'shop.Sum', fields: [{ name: 'cents', type: avro }] });
    write('lib/shop/sum.proto', `syntax = "proto3"; package shop; message Sum { ${protobuf} cents = 1; }`);
    const fields = [{ name: 'sum', type: ['null', { type: 'array', items: 'Sum' }] }];
    const imports = `import 'shop/sum.proto'; /* import "old.proto"; */ import "google/protobuf/any.proto";`;
    return [
      write('avro/bills-value.avsc', { type: 'record', name: 'Bill', namespace: 'shop', fields }),
      `tabs-value=${write('tab.proto', `syntax = "proto3"; ${imports} message Tab { shop.Sum sum = 1; }`)}`,
    ];
  };
  const path = ['--import-path', join(directory, 'lib')];
  expect(await run('push', ...files('int', 'int32'), ...path)).toMatchObject({ code: 0 });
  expect(await registry.get('/subjects/bills-value/versions/1')).toMatchObject({
    references: [{ subject: 'shop.Sum' }],
  });
  const { code, stdout } = await run('check', ...files('long', 'string'), ...path);
  expect(stdout).toMatch(
    /bills-value: consumers of version 1 would fail: sum\[\].cents.*tabs-value: consumers.*cents/s,
  );
  expect(code).toBe(1);
  for (const [words, cause] of [
    [files('int', 'int32'), /shop\/sum.proto.*--import-path/],
    [[join(directory, 'tab.proto')], /has no subject/],
    [[`bills-value =${files('int', 'int32')[0]}`], /cannot be created/],
  ] as const)
    expect(await run('check', ...words)).toMatchObject({ code: 2, stderr: expect.stringMatching(cause) });
});

test('list rejects a pattern, unless a subject begins with it', async () => {
  for (const subject of ['invoices.eu-value', 'star*-value']) await registry.register(subject, { schema: '"int"' });
  const list = (prefix: string) => moldau(['schemas', 'list', prefix, '--url', registry.url]);
  for (const pattern of ['invoices.*', '^invoices.', 'invoices.%'])
    expect(await list(pattern)).toMatchObject({ code: 2, stderr: expect.stringContaining('schemas list invoices') });
  expect(await list('star*')).toMatchObject({ code: 0, stdout: expect.stringContaining('star*-value') });
  expect(await list('Invoices')).toMatchObject({ code: 0, stderr: expect.stringContaining('no subject begins') });
});

test('check tests the latest version if the registry lacks the route for all versions, as Karapace does', async () => {
  await runOn("of('routes', {})", 'push');
  await registry.send('PUT', '/config/routes-value', { compatibilityPolicy: 'STRICT' });
  const check = async (status: number) => {
    const url = await intercept(registry, ({ path, forward }) =>
      /^\/compatibility.*versions\?/.test(path) ? Promise.reject({ status, body: { detail: 'no' } }) : forward(),
    );
    return await runOn("of('routes', { note: z.string().optional() })", 'check', '--url', url);
  };
  for (const status of [404, 405])
    expect(await check(status)).toMatchObject({ code: 1, stdout: expect.stringContaining('registry would reject') });
  expect(await check(403)).toMatchObject({ code: 2, stderr: expect.stringContaining('status 403') });
});

test('check exits with 2 while the registry is unavailable', async () => {
  const url = await intercept(registry, () => Promise.reject({ status: 503 }));
  expect(await runOn("of('a', {})", 'check', '--url', url)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(url),
  });
});

test.each([
  ["topic('a', { value: json(z.string()) })", 'no topic with a codec of moldau/schemas'],
  ['missing()', 'cannot be imported: missing is not defined'],
  ['process.exit(0)', 'ended the process'],
])('check exits with 2 for the export %s', async (code, message) => {
  expect(await runOn(code, 'check')).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});
