import { SCHEMAS_TOPIC } from '@moldau/core';
import { expect, test } from 'vitest';
import { avro, ScriptedRegistry } from '../../testing/scripted-registry.ts';

const newRegistry = async () => (await ScriptedRegistry.start()).client();
const using = (name: string, subject: string, version = 1) => ({ references: [{ name, subject, version }] });

test('a schema has one id in every subject and spelling, and the first write creates the topic', async () => {
  const registry = await ScriptedRegistry.start();
  const call = registry.client();
  expect(await call('GET /subjects')).toEqual([]);
  expect(await call('GET /schemas/ids/1')).toBe(40403);
  expect(registry.nodes.node('n1')!.loader.image.topicNamed(SCHEMAS_TOPIC)).toBeUndefined();
  const first = await call('POST /subjects/shop%2Fa/versions', avro('R', 'x'));
  expect(first).toMatchObject({ subject: 'shop/a', version: 1, id: 1 });
  const { type, ...rest } = JSON.parse(first.schema);
  const [indented, reordered] = [JSON.stringify({ type, ...rest }, null, 2), JSON.stringify({ ...rest, type })];
  expect(await call('POST /subjects/b/versions', { schema: indented })).toMatchObject({ id: 1 });
  expect(await call('POST /subjects/b', { schema: reordered })).toMatchObject({ id: 1, version: 1 });
  expect(await call('POST /subjects/b', avro('R'))).toBe(40403);
  expect(await call('POST /subjects/c', avro('R'))).toBe(40401);
  expect(await call(`GET /schemas/guids/${first.guid}`)).toEqual(avro('R', 'x'));
  expect(await call('GET /schemas/ids/1/subjects')).toEqual(['b', 'shop/a']);
  expect(await call('GET /schemas?offset=1&limit=5')).toEqual([first]);
  expect(await call('GET /contexts/./subjects?subjectPrefix=shop')).toEqual(['shop/a']);
  expect(await call('GET /subjects/b/versions/2')).toBe(40402);
  await call('POST /subjects/j/versions', { schemaType: 'JSON', schema: '{"type":"string","title":"a"}' });
  const swapped = { schemaType: 'JSON', schema: '{"title":"a","type":"string"}' };
  expect(await call('POST /subjects/j', swapped)).toMatchObject({ id: 2 });
  expect(await call('POST /subjects/j?normalize=true', swapped)).toMatchObject({ id: 2 });
});

test('metadata is part of the identity, and a new version inherits it', async () => {
  const call = await newRegistry();
  const metadata = { properties: { owner: 'shop', tier: '1' } };
  await call('POST /subjects/a/versions', avro('R'));
  expect(await call('POST /subjects/a/versions', { ...avro('R'), metadata })).toMatchObject({ id: 2, version: 2 });
  expect(await call('POST /subjects/a/versions', avro('R', 'x?'))).toMatchObject({ id: 3, metadata });
  const reordered = { properties: { tier: '1', owner: 'shop' }, tags: null };
  expect(await call('POST /subjects/b/versions', { ...avro('R'), metadata: reordered })).toMatchObject({ id: 2 });
  expect(await call('GET /subjects/a/metadata?key=owner&value=shop')).toMatchObject({ version: 3 });
});

test('each level compares in its directions, and a transitive one with all live versions', async () => {
  const call = await newRegistry();
  await call('PUT /config', { compatibility: 'none' });
  for (const fields of [['old'], ['x']]) await call('POST /subjects/a/versions', avro('R', ...fields));
  const accepted: Record<string, string[]> = {};
  for (const level of ['BACKWARD', 'FORWARD', 'FULL'].flatMap((each) => [each, `${each}_TRANSITIVE`])) {
    await call('PUT /config/a', { compatibility: level });
    accepted[level] = [];
    for (const fields of ['y?', 'x y?', 'x old', 'x? old?'])
      if ((await call('POST /compatibility/subjects/a/versions', avro('R', ...fields.split(' ')))).is_compatible)
        accepted[level].push(fields);
  }
  expect(accepted).toEqual({
    BACKWARD: ['y?', 'x y?', 'x? old?'],
    BACKWARD_TRANSITIVE: ['y?', 'x? old?'],
    FORWARD: ['x y?', 'x old', 'x? old?'],
    FORWARD_TRANSITIVE: ['x old', 'x? old?'],
    FULL: ['x y?', 'x? old?'],
    FULL_TRANSITIVE: ['x? old?'],
  });
  expect(await call('POST /subjects/a/versions', avro('R', 'y?'))).toBe(40901);
  await call('DELETE /config/a');
  expect(await call('GET /config/a')).toBe(40408);
  expect(await call('GET /config/a?defaultToGlobal=true')).toMatchObject({ compatibilityLevel: 'NONE' });
});

test('concurrent changes on one node are each checked against those before them', async () => {
  const registry = await ScriptedRegistry.start();
  const replies = await registry.on(1, (call) =>
    Promise.all(
      Array.from({ length: 30 }, (_, at) => call(`POST /subjects/s${at % 10}/versions`, avro('R', `f${at}`))),
    ),
  );
  expect(new Set(replies.flatMap(({ json }) => json.id ?? [])).size).toBe(10);
  expect(replies.filter(({ status }) => status === 409)).toHaveLength(20);
});

test('a deletion is soft first, keeps references intact, and frees no id (SR1, SR7)', async () => {
  const call = await newRegistry();
  const order = { ...avro('Order', 'Money'), ...using('Money', 'money') };
  await call('POST /subjects/money/versions', avro('Money'));
  await call('POST /subjects/order/versions', order);
  expect(await call('GET /subjects/money/versions/1/referencedby')).toEqual([2]);
  for (const [line, response] of [
    ['DELETE /subjects/money', 42206],
    ['DELETE /subjects/order?permanent=true', 40405],
    ['DELETE /subjects/order/versions/1?permanent=true', 40407],
    ['DELETE /subjects/order/versions/latest', 1],
    ['DELETE /subjects/order/versions/1', 40406],
    ['DELETE /subjects/order', 40404],
    ['GET /subjects', ['money']],
    ['GET /subjects?deletedOnly=true', ['order']],
    ['GET /schemas/ids/2', order],
    ['DELETE /subjects/money', [1]],
    ['POST /subjects/other/versions', 42201],
    ['DELETE /subjects/money?permanent=true', 42206],
    ['DELETE /subjects/order?permanent=true', [1]],
    ['DELETE /subjects/money?permanent=true', [1]],
    ['GET /schemas/ids/2', 40403],
  ] as const)
    expect(await call(line, order), line).toEqual(response);
  expect(await call('POST /subjects/money/versions', avro('Money', 'cents'))).toMatchObject({ id: 3, version: 1 });
  expect(await call('POST /subjects/order/versions', order)).toMatchObject({ id: 4 });
  expect(await call('POST /subjects/again/versions', avro('Money'))).toMatchObject({ id: 1 });
});

test('an import keeps ids and text, and the read-only modes still return known schemas', async () => {
  const call = await newRegistry();
  const imported = { schema: ' "int" ', id: 70, version: 4, guid: '01234567-89ab-cdef-0123-456789abcdef' };
  await call('POST /subjects/a/versions', avro('R'));
  expect(await call('POST /subjects/a/versions', imported)).toBe(42205);
  expect(await call('PUT /mode', { mode: 'IMPORT' })).toBe(42205);
  await call('PUT /mode?force=true', { mode: 'IMPORT' });
  for (const _ of ['once', 'again']) expect(await call('POST /subjects/a/versions', imported)).toMatchObject(imported);
  expect(await call('POST /subjects/b/versions', { ...imported, id: 1 })).toBe(42205);
  expect(await call('POST /subjects/a/versions', { ...imported, version: 1 })).toBe(42207);
  await call('PUT /mode/b', { mode: 'READWRITE' });
  await call('PUT /mode', { mode: 'READONLY' });
  expect(await call('POST /subjects/a/versions', avro('R'))).toMatchObject({ id: 1 });
  expect(await call('DELETE /subjects/a')).toBe(42205);
  expect(await call('POST /subjects/b/versions', avro('B'))).toMatchObject({ id: 71 });
  await call('PUT /mode', { mode: 'READONLY_OVERRIDE' });
  expect(await call('POST /subjects/b/versions', avro('B', 'x?'))).toBe(42205);
  expect(await call('POST /moldau/next-id', { skip: 100 })).toEqual({ nextId: 172 });
});

test("the cluster's limits on segments and transactions do not stop a change", async () => {
  const registry = await ScriptedRegistry.start(1, {
    'log.segment.bytes': 2 ** 20,
    'transaction.max.timeout.ms': 3000,
  });
  const schema = JSON.stringify({ type: 'int', doc: '",'.repeat(250_000) });
  expect(await registry.client()('POST /subjects/a/versions', { schema })).toMatchObject({ id: 1 });
});

test('bad input is rejected with its cause, and changes nothing', async () => {
  const registry = await ScriptedRegistry.start();
  const json = (schema: string) => ({ schemaType: 'JSON', schema });
  const register = 'POST /subjects/a/versions';
  const cases: [line: string, body: unknown, code: number, cause: RegExp][] = [
    [register, Buffer.from('{'), 400, /JSON/],
    [register, Buffer.from('['.repeat(20_000)), 42209, /JSON values/],
    [register, Buffer.of(0xff), 400, /UTF-8/],
    [register, { schema: { type: 'int' } }, 42201, /JSON string/],
    [register, { schemaType: 'PROTOBUF', schema: 'AAA=A' }, 42201, /base64/],
    [register, { schema: `"int"${' '.repeat(2 ** 20)}` }, 42209, /1 MiB/],
    [register, json(`${'{"items":'.repeat(500)}{}${'}'.repeat(500)}`), 42201, /100 levels/],
    [register, json('{"$ref":"https://example.invalid/a.json"}'), 42201, /example.invalid/],
    [register, avro('R', '__proto__'), 42201, /__proto__/],
    [register, { ...avro('R'), ...using('R', 'a') }, 42201, /missing/],
    [register, { ...avro('R'), ruleSet: { domainRules: [{ name: 'encrypt' }] } }, 42210, /rule sets/],
    [register, { ...avro('R'), schematype: 'JSON' }, 42201, /schematype/],
    [register, { ...avro('R'), id: 2 ** 31 }, 42201, /2147483647/],
    ['POST /subjects/a%00/versions', avro('R'), 42208, /control/],
    ['POST /subjects/:.eu:a/versions', avro('R'), 42208, /context/],
    ['GET /subjects/a/versions/0', '', 42202, /from 1/],
    ['GET /subjects/%ff/versions', '', 400, /UTF-8/],
    ['PUT /config', { compatibility: 'FULL', alias: 'b' }, 42203, /alias/],
    ['PUT /mode', { mode: 'OFF' }, 42204, /READWRITE/],
    ['GET /associations/resources/-/a', '', 404, /route/],
  ];
  for (const [line, body, code, cause] of cases)
    expect
      .soft((await registry.on(1, (call) => call(line, body))).json)
      .toEqual({ error_code: code, message: expect.stringMatching(cause) });
  expect(registry.nodes.node('n1')!.loader.image.topicNamed(SCHEMAS_TOPIC)).toBeUndefined();
});

test("a subject has its topic's ACLs, which extend to what it references, and changes are audited", async () => {
  const registry = await ScriptedRegistry.start(1, {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  });
  const [root, ann] = [registry.client(), registry.client(1, 'User:ann')];
  await root('POST /subjects/money/versions', avro('Money'));
  await root('POST /subjects/secret-value/versions', avro('Secret'));
  await root('POST /subjects/orders-value/versions', { ...avro('Order', 'Money'), ...using('Money', 'money') });
  await registry.nodes.asClient('n1', ({ admin }) =>
    admin.addAcls([{ principal: 'User:ann', operation: 'write', resourceType: 'topic', resourceName: 'orders' }]),
  );
  expect(await ann('GET /subjects')).toEqual(['orders-value']);
  expect(await ann('GET /schemas')).toHaveLength(1);
  expect(await ann('GET /schemas/ids/1')).toEqual(avro('Money'));
  expect(await ann('GET /schemas/ids/1/subjects')).toEqual([]);
  expect(await ann('GET /subjects/money/versions/1')).toMatchObject({ id: 1 });
  expect(await ann('POST /subjects/money', avro('Money'))).toMatchObject({ id: 1, version: 1 });
  // A lookup must not reveal whether the client has guessed a version that it may not read.
  await root('POST /subjects/money/versions', avro('Money', 'cents?'));
  for (const guess of [avro('Money', 'cents?'), avro('Money', 'other?')])
    expect(await ann('POST /subjects/money', guess)).toBe(40301);
  for (const subject of ['secret-value', 'missing'])
    for (const guess of [avro('Secret'), { schema: '{' }, {}])
      expect(await ann(`POST /subjects/${subject}`, guess)).toBe(40301);
  for (const line of [
    'GET /schemas/ids/2',
    'GET /subjects/money/versions/latest',
    'GET /subjects/missing/versions/1',
    'GET /config/secret-value',
    'POST /subjects/orders-key/versions',
    'DELETE /subjects/orders-value',
    'PUT /config/orders-value',
    'PUT /config',
    'PUT /mode/orders-value',
    'POST /moldau/next-id',
  ])
    expect(await ann(line, { ...avro('Key', 'Secret'), ...using('Secret', 'secret-value') }), line).toBe(40301);
  expect(await ann('POST /subjects/orders-key/versions', avro('Key'))).toMatchObject({ id: 5 });
  expect(registry.nodes.node('n1')!.access.audit.newest(1)[0]!.text).toMatch(
    /User:ann .* register version 1 of subject 'orders-key' with id 5/,
  );
});

test("no client may create, write, change or delete the registry's topic, or take its transactional id", async () => {
  const registry = await ScriptedRegistry.start();
  const name = SCHEMAS_TOPIC;
  const rejection = /only the schema registry/;
  await expect(registry.nodes.asClient('n1', ({ admin }) => admin.createTopic({ name }))).rejects.toThrow(rejection);
  await registry.client()('POST /subjects/a/versions', avro('R'));
  await registry.nodes.asClient('n1', async (client) => {
    const { admin } = client;
    await expect(client.producer().send({ topic: name, key: 'id/1', value: '{}' })).rejects.toThrow(rejection);
    await expect(client.producer({ transactionalId: name }).transaction(() => {})).rejects.toMatchObject({
      error: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    });
    expect((await admin.deleteTopics([name]))[0]!.error?.message).toMatch(rejection);
    await expect(admin.createPartitions(name, 2)).rejects.toThrow(rejection);
    const alter = (set: Record<string, string>) => admin.alterConfigs({ type: 'topic', name }, { set });
    await expect(alter({ 'cleanup.policy': 'delete' })).rejects.toThrow(rejection);
    await alter({ 'segment.ms': '1000' });
  });
});

test("a topic whose name resembles that of the registry's topic does not stop the registry", async () => {
  const registry = await ScriptedRegistry.start();
  await registry.nodes.asClient('n1', ({ admin }) => admin.createTopic({ name: '.moldau-schemas' }));
  expect(await registry.client()('POST /subjects/a/versions', avro('R'))).toMatchObject({ id: 1 });
});
