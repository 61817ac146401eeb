import { expect, test } from 'vitest';
import { avro, ScriptedRegistry } from '../../testing/scripted-registry.ts';

const newRegistry = async () => (await ScriptedRegistry.start()).client();
const json = (schema: object) => ({ schemaType: 'JSON', schema: JSON.stringify(schema) });
const proto = (body: string) => ({ schemaType: 'PROTOBUF', schema: `syntax = "proto3"; message M { ${body} }` });
const [ONEOF, A, B] = ['oneof o { int32 x = 1; }', 'int32 a = 2;', 'int32 b = 3;'];

test.each([
  ['AVRO', { schema: '{"type":"array","name":"tags","items":"int"}' }, { schema: '{"type":"array","items":"int"}' }],
  ['JSON', json({ type: 'string', title: 'a' }), json({ title: 'a', type: 'string' })],
  ['PROTOBUF', proto(ONEOF + A), proto(A + ONEOF)],
])('another printing of a %s schema finds its version, but only in its subject', async (_, ours, theirs) => {
  const call = await newRegistry();
  const registered = await call('POST /subjects/a/versions', ours);
  expect(await call('POST /subjects/a', theirs)).toEqual(registered);
  expect(await call('POST /subjects/a/versions', theirs)).toEqual(registered);
  expect(await call('POST /subjects/a', { ...theirs, metadata: { properties: { a: 'b' } } })).toBe(40403);
  expect(await call('POST /subjects/b/versions', theirs)).toMatchObject({ id: 2 });
  await call('DELETE /subjects/a');
  expect(await call('POST /subjects/a?deleted=true', theirs)).toMatchObject({ id: 1 });
  expect(await call('POST /subjects/a/versions', theirs)).toMatchObject({ id: 2, version: 2 });
});

test('equivalent versions keep their ids, and the closest one is found', async () => {
  const call = await newRegistry();
  const stored = [ONEOF + A + B, A + ONEOF + B, B + A + ONEOF].map(proto);
  await call('PUT /mode', { mode: 'IMPORT' });
  for (const [index, each] of stored.entries()) await call('POST /subjects/a/versions', { ...each, id: index + 1 });
  await call('PUT /mode', { mode: 'READWRITE' });
  for (const [index, each] of stored.entries())
    expect(await call('POST /subjects/a/versions', each)).toMatchObject({ ...each, id: index + 1 });
  expect(await call('POST /subjects/a', proto(A + B + ONEOF))).toMatchObject({ id: 2 });
  await call('DELETE /subjects/a/versions/1');
  expect(await call('POST /subjects/a/versions', stored[0])).toMatchObject({ id: 1, version: 4 });
});

test('a printing is found among many versions, and only with the same references', async () => {
  const call = await newRegistry();
  const using = (version: number, extra: object) => ({
    schema: JSON.stringify({ type: 'array', items: 'Money', ...extra }),
    references: [{ name: 'Money', subject: 'money', version }],
  });
  for (const money of [avro('Money'), avro('Money', 'cents?')]) await call('POST /subjects/money/versions', money);
  for (let count = 0; count < 25; count++) await call('POST /subjects/a/versions', using(1, { count, doc: 'a' }));
  for (const count of [0, 24])
    expect(await call('POST /subjects/a', using(1, { count }))).toMatchObject({ version: count + 1 });
  expect(await call('POST /subjects/a', using(2, { count: 0 }))).toBe(40403);
});

test('a descriptor finds an imported version that has lost its custom options and their definitions', async () => {
  const call = await newRegistry();
  const head = 'syntax = "proto3"; import "google/protobuf/descriptor.proto";';
  const rules = (schema: string) => ({ schemaType: 'PROTOBUF', schema: head + schema });
  const order = (option: string, subject: string) => ({
    ...rules(`import "rules.proto"; message M { int32 a = 1 ${option}; }`),
    references: [{ name: 'rules.proto', subject, version: 1 }],
  });
  const descriptorOf = async (subject: string, body: object) => {
    const { schema } = await call(`POST /subjects/${subject}/versions?format=serialized`, body);
    return { schemaType: 'PROTOBUF', schema };
  };
  const whole = await descriptorOf('whole', rules('extend google.protobuf.FieldOptions { int32 max = 5000; }'));
  const sent = { ...order('', 'rules'), ...(await descriptorOf('sent', order('[(max) = 9]', 'whole'))) };
  await call('PUT /mode?force=true', { mode: 'IMPORT' });
  await call('POST /subjects/rules/versions', { ...rules(''), id: 7 });
  await call('POST /subjects/order/versions', { ...order('', 'rules'), id: 8 });
  expect(await call('POST /subjects/rules', whole)).toMatchObject({ id: 7 });
  expect(await call('POST /subjects/order', sent)).toMatchObject({ id: 8 });
  // A new version needs the definitions, which the text of their file supplies.
  await call('PUT /mode', { mode: 'READWRITE' });
  expect(await call('POST /subjects/new/versions', sent)).toBe(42201);
  await call('POST /subjects/rules/versions', await call('GET /schemas/ids/1'));
  const { version } = await call('POST /subjects/rules', whole);
  const references = [{ ...sent.references[0], version }];
  expect(await call('POST /subjects/new/versions', { ...sent, references })).toMatchObject({ version: 1 });
});

test('a new option in a descriptor is a new version, unless the text without it was imported', async () => {
  const call = await newRegistry();
  const serialize = async (subject: string, body: string) => {
    const { schema } = await call(`POST /subjects/${subject}/versions?format=serialized`, proto(body));
    return { schemaType: 'PROTOBUF', schema };
  };
  const [plain, annotated] = [await serialize('a', A), await serialize('b', 'int32 a = 2 [deprecated = true];')];
  await call('POST /subjects/normalized/versions?normalize=true', plain);
  expect(await call('POST /subjects/normalized?normalize=true', annotated)).toBe(40403);
  expect(await call('POST /subjects/a', annotated)).toBe(40403);
  await call('PUT /mode/imported', { mode: 'IMPORT' });
  await call('POST /subjects/imported/versions', { ...(await call('GET /schemas/ids/1')), id: 7 });
  expect(await call('POST /subjects/imported', annotated)).toMatchObject({ id: 7 });
});

test('an Avro schema with references is found by its inlined form', async () => {
  const call = await newRegistry();
  const record = (name: string, ...types: unknown[]) => ({
    type: 'record',
    name,
    fields: types.map((type, index) => ({ name: `f${index}`, type })),
  });
  const body = (schema: object, ...names: string[]) => ({
    schema: JSON.stringify(schema),
    references: names.map((name) => ({ name, subject: name, version: 1 })),
  });
  const unit = (...symbols: string[]) => ({ type: 'enum', name: 'Unit', symbols });
  const inlined = (type: object) => record('Order', ['null', record('Money', type)], 'Unit', ['null', 'Order']);
  await call('POST /subjects/Unit/versions', body(unit('EUR', 'USD')));
  await call('POST /subjects/Money/versions', body(record('Money', 'Unit'), 'Unit'));
  const order = body(record('Order', ['null', 'Money'], 'Unit', ['null', 'Order']), 'Money', 'Unit');
  const registered = await call('POST /subjects/a/versions', order);
  expect(registered).toMatchObject({ id: 3 });
  for (const path of ['a', 'a/versions', 'a?normalize=true'])
    expect(await call(`POST /subjects/${path}`, body(inlined(unit('EUR', 'USD'))))).toEqual(registered);
  expect(await call('POST /subjects/a', body(inlined(unit('USD', 'EUR'))))).toBe(40403);
  // A producer that already has a version of the inlined form keeps its id.
  await call('PUT /mode/b', { mode: 'IMPORT' });
  await call('POST /subjects/b/versions', { ...body(inlined(unit('EUR', 'USD'))), id: 9 });
  await call('POST /subjects/b/versions', { ...order, id: 3 });
  expect(await call('POST /subjects/b', body(inlined({ ...unit('EUR', 'USD'), doc: '' })))).toMatchObject({ id: 9 });
});
