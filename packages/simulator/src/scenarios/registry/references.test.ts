import { expect, test } from 'vitest';
import { ScriptedRegistry } from '../../testing/scripted-registry.ts';

/** Each writes a schema with the given name, which uses other schemas and has a field of a scalar type. */
const WRITERS = {
  AVRO: (name: string, used: string[], isText = false) =>
    JSON.stringify({
      type: 'record',
      name,
      fields: [...used, isText ? 'string' : 'int'].map((type, index) => ({ name: `f${index}`, type })),
    }),
  JSON: (title: string, used: string[], isText = false) =>
    JSON.stringify({
      title,
      properties: { ...used.map(($ref) => ({ $ref })), own: { type: isText ? 'string' : 'integer' } },
    }),
  PROTOBUF: (name: string, used: string[], isText = false) =>
    `syntax = "proto3"; ${used.map((each) => `import "${each}";`).join('')} message ${name} {
      ${[...used, isText ? 'string' : 'int32'].map((type, index) => `${type} f${index} = ${index + 1};`).join('')} }`,
};

test.each(Object.entries(WRITERS))('one name of a %s reference has one meaning', async (schemaType, write) => {
  const call = (await ScriptedRegistry.start()).client();
  const body = (name: string, versions: Record<string, number>, isText?: boolean) => ({
    schemaType,
    schema: write(name, Object.keys(versions), isText),
    references: Object.entries(versions).map(([name, version]) => ({ name, subject: name, version })),
  });
  await call('PUT /config', { compatibility: 'NONE' });
  for (const isText of [true, false]) await call('POST /subjects/Unit/versions', body('Unit', {}, isText));
  for (const Unit of [1, 2]) await call('POST /subjects/Item/versions', body('Item', { Unit }));
  await call('POST /subjects/Box/versions', body('Box', { Item: 1 }));
  const mixed = body('Order', { Item: 1, Unit: 2 });
  for (const each of [mixed, body('Order', { Unit: 2, Item: 1 }), body('Order', { Item: 2, Box: 1 })])
    expect(await call('POST /subjects/a/versions', each)).toBe(42201);
  // An import may have two meanings. The registry then compares the first, with which a codec decodes.
  await call('PUT /mode/a', { mode: 'IMPORT' });
  await call('POST /subjects/a/versions', { ...mixed, id: 20 });
  await call('PUT /mode/a', { mode: 'READWRITE' });
  await call('PUT /config/a', { compatibility: 'BACKWARD' });
  expect(await call('POST /subjects/a/versions', mixed)).toMatchObject({ id: 20 });
  expect(await call('POST /subjects/a/versions', body('Order', { Item: 2, Unit: 2 }))).toBe(40901);
  expect(await call('POST /subjects/a/versions', body('Order', { Item: 1, Unit: 1 }))).toMatchObject({ version: 2 });
});
