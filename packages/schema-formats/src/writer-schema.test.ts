import { expect, test } from 'vitest';
import type { SchemaReference } from './shapes.ts';
import { resolveReferences, withDependencies } from './writer-schema.ts';

const use = (name: string, version: number): SchemaReference => ({ name, subject: name, version });
/** Both versions of Item have one text, and each uses its own version of Unit. */
const find = ({ name, version }: SchemaReference) =>
  name === 'Item' ? { schema: 'item', references: [use('Unit', version)] } : { schema: `unit ${version}` };

test.each([
  [[use('Item', 1), use('Unit', 1)], 'unit 1', undefined],
  [[use('Item', 1), use('Unit', 2)], 'unit 1', 'Unit'],
  [[use('Unit', 2), use('Item', 1)], 'unit 2', 'Unit'],
  [[use('Item', 1), use('Item', 2)], 'unit 1', 'Unit'],
])('the references %j have the first schema of each name', async (references, unit, ambiguousName) => {
  const root = { schema: 'order', references };
  const dependencies = [
    { name: 'Unit', schema: unit },
    { name: 'Item', schema: 'item' },
  ];
  const expected = { schemaType: 'AVRO', schema: 'order', dependencies, ambiguousName };
  expect(resolveReferences(root, find)).toEqual(expected);
  expect(await withDependencies(root, async (reference) => find(reference))).toEqual(expected);
});
