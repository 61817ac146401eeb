import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type LookupKeys, lookupKeysOf, ParsedSchema, type SchemaForms, type SchemaType } from './index.ts';

/** What Apache Avro 1.12, Confluent's Java classes 8.5, its JavaScript client and Karapace have printed. */
const samples: { schemaType: SchemaType; ours: string; printings: Record<string, string> }[] = JSON.parse(
  readFileSync(new URL('testing/printings.json', import.meta.url), 'utf8'),
);

const keysOf = (schemaType: SchemaType, schema: string): LookupKeys =>
  lookupKeysOf({ schemaType, schema, dependencies: [] });
const formsOf = (schemaType: SchemaType, schema: string): SchemaForms =>
  new ParsedSchema({ schemaType, schema, dependencies: [] }).forms();
const proto = (body: string, syntax = 3): string => `syntax = "proto${syntax}"; message M { ${body} }`;
const descriptor = (text: string): string => formsOf('PROTOBUF', text).serialized!;
const field = (attributes: string): string => `{"type":"record","name":"R","fields":[{"name":"a",${attributes}}]}`;

/** Whether each text finds the version that the other one has registered. */
function findEachOther(schemaType: SchemaType, one: string, other: string): boolean[] {
  return [[one, other] as const, [other, one] as const].map(([given, registered]) => {
    const { stored } = keysOf(schemaType, formsOf(schemaType, registered).canonical);
    return keysOf(schemaType, given).wanted.some((key) => stored.includes(key));
  });
}

test.each(samples)('the printings of sample %# ($schemaType) find our version, and the reverse', (sample) => {
  const { schemaType, ours } = sample;
  const { karapaceFromDescriptor, ...printings } = sample.printings;
  for (const [peer, text] of Object.entries(printings))
    expect(findEachOther(schemaType, ours, text), peer).toEqual([true, true]);
  if (schemaType === 'PROTOBUF')
    expect(keysOf(schemaType, printings.javascript!).imported).toBe(
      keysOf(schemaType, karapaceFromDescriptor!).imported,
    );
});

test.each<[SchemaType, string, string]>([
  [
    'AVRO',
    '{"type":"fixed","name":"a.F","size":1,"aliases":["G","a.G"]}',
    '{"type":"fixed","name":"a.F","size":1,"aliases":["G"]}',
  ],
  ['AVRO', field('"type":"float","default":0.123456789'), field('"type":"float","default":0.12345679')],
  ['AVRO', field('"type":"int","x":0.10000000000000000001'), field('"type":"int","x":0.1')],
  [
    'PROTOBUF',
    descriptor(proto('message Z {} Z z = 1; map<bool, Z> m = 2;')),
    descriptor(proto('Z z = 1; map<bool, Z> m = 2; message Z {}')),
  ],
])('equivalent schemas, case %#', (schemaType, one, other) => {
  expect(findEachOther(schemaType, one, other)).toEqual([true, true]);
});

test.each<[SchemaType, string, string]>([
  ['AVRO', '["int","long"]', '["long","int"]'],
  ['AVRO', field('"type":"int"},{"name":"b","type":"int"'), field('"type":"int"},{"name":"c","type":"int"')],
  ['AVRO', '{"type":"enum","name":"E","symbols":["A","B"]}', '{"type":"enum","name":"E","symbols":["B","A"]}'],
  ['AVRO', '{"type":"enum","name":"E","symbols":["A"]}', '{"type":"enum","name":"E","symbols":["A"],"default":"A"}'],
  ['AVRO', '{"type":"fixed","name":"F","size":1}', '{"type":"fixed","name":"F","size":2}'],
  ['AVRO', '"long"', '{"type":"long","logicalType":"timestamp-millis"}'],
  ['AVRO', '{"type":"array","items":"int"}', '{"type":"map","values":"int"}'],
  ['AVRO', field('"type":"null"'), field('"type":"null","default":null')],
  ['AVRO', field('"type":"double","default":0.0'), field('"type":"double","default":-0.0')],
  ['AVRO', field('"type":"long","default":9007199254740993'), field('"type":"long","default":9007199254740992')],
  ['AVRO', field('"type":"int"'), field('"type":"int","aliases":["b"]')],
  ['AVRO', field('"type":"int"'), field('"type":"int","doc":"a"')],
  ['JSON', '{"items":[{"type":"null"},{}]}', '{"items":[{},{"type":"null"}]}'],
  ['JSON', '{"const":9007199254740993}', '{"const":9007199254740992}'],
  ['PROTOBUF', 'message A {} message B {}', 'message B {} message A {}'],
  [
    'PROTOBUF',
    proto('message A {} message B {} A a = 1; B b = 2;'),
    proto('message B {} message A {} A a = 1; B b = 2;'),
  ],
  [
    'PROTOBUF',
    descriptor(proto('message Z {} map<bool, M> m = 1;')),
    descriptor(proto('map<bool, M> m = 1; message Z {}')),
  ],
  ['PROTOBUF', proto('int32 a = 1; int32 b = 2;'), proto('int32 a = 2; int32 b = 1;')],
  ['PROTOBUF', proto('int32 a = 1;'), proto('optional int32 a = 1;')],
  ['PROTOBUF', proto('int32 a = 1;'), proto('oneof o { int32 a = 1; }')],
  ['PROTOBUF', proto('int32 a = 1;'), proto('int32 a = 1 [json_name = "b"];')],
  ['PROTOBUF', proto('map<bool, int32> a = 1;'), proto('map<bool, sint32> a = 1;')],
  ['PROTOBUF', proto('optional int32 a = 1;', 2), proto('optional int32 a = 1 [default = 1];', 2)],
  ['PROTOBUF', proto('enum E { A = 1; B = 2; }', 2), proto('enum E { B = 2; A = 1; }', 2)],
  [
    'PROTOBUF',
    proto('enum E { option allow_alias = true; A = 0; B = 0; }'),
    proto('enum E { option allow_alias = true; B = 0; A = 0; }'),
  ],
])('schemas that stay two, case %#', (schemaType, one, other) => {
  expect(findEachOther(schemaType, one, other)).toEqual([false, false]);
});

test.each(['optional int32 a = 1 [default = 1];', 'optional int32 a = 1; extend M { optional int32 b = 2; }'])(
  'a descriptor with %s does not find an imported text that lacks a part of it',
  (body) => {
    const { imported } = keysOf('PROTOBUF', descriptor(proto(`extensions 2; ${body}`, 2)));
    expect(imported).not.toBe(keysOf('PROTOBUF', proto('optional int32 a = 1;', 2)).imported);
  },
);
