import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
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
    `import { json, nullable, topic } from '@moldau/client';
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
  expect(await runOn(second, 'push', '--since', '9')).toMatchObject({ code: 1 });
  const forced = await runOn(second, 'push', '--force');
  expect(forced).toMatchObject({ code: 0, stdout: expect.stringContaining('old-value: registered as version 2') });
  expect(await runOn(second, 'check')).toMatchObject({ code: 1 });
  expect(await runOn(second, 'check', '--since', 'old-value=2')).toMatchObject({ code: 0 });
  await registry.send('DELETE', '/subjects/old-value/versions/1');
  expect(await runOn(second, 'check')).toMatchObject({ code: 0 });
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
