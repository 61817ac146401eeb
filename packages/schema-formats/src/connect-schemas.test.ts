// Schemas in the form that Confluent's converters give the tables of Debezium.
import { expect, test } from 'vitest';
import { ParsedSchema, type SchemaType } from './index.ts';

const printers: Record<SchemaType, (namespace: string, columns: string[]) => unknown> = {
  AVRO: (namespace, columns) => {
    const fields = columns.map((name) => ({ name, type: ['null', 'string'], default: null }));
    const before = { name: 'before', type: ['null', { type: 'record', name: 'Value', fields }], default: null };
    const after = { name: 'after', type: ['null', 'Value'], default: null };
    return { type: 'record', name: 'Envelope', namespace, fields: [before, after] };
  },
  PROTOBUF: (namespace, columns) => `syntax = "proto3"; package ${namespace};
    message Envelope { Value before = 1; .${namespace}.Envelope.Value after = 2; message Value {
      ${columns.map((name, index) => `int32 ${name} = ${index + 1} [(confluent.field_meta) = { params: [{ key: "connect.type", value: "int16" }] }];`).join('\n')}
    } }`,
  JSON: (namespace, columns) => {
    const optional = (type: object, index: number) => ({ 'connect.index': index, oneOf: [{ type: 'null' }, type] });
    const properties = Object.fromEntries(columns.map((name, index) => [name, optional({ type: 'string' }, index)]));
    const value = { type: 'object', title: `${namespace}.Value`, properties };
    const both = { before: optional(value, 0), after: optional(value, 1) };
    return { type: 'object', title: `${namespace}.Envelope`, properties: both };
  },
};

test.for(['AVRO', 'PROTOBUF', 'JSON'] as const)('a table in %s can get a column under any prefix', (schemaType) => {
  const parse = (schema: string) => new ParsedSchema({ schemaType, schema, dependencies: [] });
  for (const namespace of ['shop-db.public.orders', 'db-01.2024.orders', 'eu--1e-a.my-schema.t_1']) {
    const [older, newer] = [10, 11].map((length) => {
      const printed = printers[schemaType](
        namespace,
        Array.from({ length }, (_, index) => `c${index}`),
      );
      return parse(typeof printed === 'string' ? printed : JSON.stringify(printed));
    });
    newer!.validate();
    expect(newer!.differencesFrom(older!, { direction: 'backward', policy: 'LENIENT' })).toEqual([]);
    const forms = newer!.forms();
    expect(forms.canonical).toContain(namespace);
    expect(parse(forms.serialized ?? forms.canonical).forms()).toEqual(forms);
  }
});
