import { expect, test } from 'vitest';
import { protobufDecoder } from './protobuf-decoder.ts';

const decode = (schema: string, hex: string, message?: string) =>
  protobufDecoder({ schema, dependencies: [] }, message)(Buffer.from(hex.replaceAll(' ', ''), 'hex'), !message);

/** protobufjs cannot parse this. */
const NEGATIVE = 'enum Debt { NONE = 0; reserved -5 to -2; }';

test.each(['', NEGATIVE])('both parsers give the same data: %j', (more) => {
  const schema = `syntax = "proto3"; package shop; ${more}
    enum Size { option allow_alias = true; S = 0; SMALL = 0; L = 1; }
    message Cart { message Item {
      sint64 unit_price = 1; Size size = 2; map<int32, Size> sizes = 3; repeated int32 counts = 4; Item next = 5;
      optional string note = 6; oneof paid { bool cash = 7; }
    } }`;
  const next = { unit_price: 0n, size: 'S', sizes: {}, counts: [] };
  const item = { unit_price: -1n, size: 9n, sizes: { 7: 'L' }, counts: [1n, 2n], next };
  const data = '0801 1009 1a0408071001 22020102 2a00';
  expect(decode(schema, `040000 ${data}`)).toEqual(item);
  for (const name of ['Item', '.shop.Cart.Item']) expect(decode(schema, data, name)).toEqual(item);
  expect(() => decode(schema, data, 'tem')).toThrow('no such type: tem');
});

test.each(['', '[deprecated = true]'])('a group ends at its closing tag: %j', (options) => {
  const schema = `message Table { repeated group Row = 1 ${options} { optional int32 a = 1; } optional int32 b = 2; }`;
  expect(decode(schema, '00 0b08070c 0b0c 1001')).toEqual({ row: [{ a: 7n }, {}], b: 1n });
  expect(() => decode(schema, '00 0b0807')).toThrow('does not fit the schema');
});

test('a file may have an edition, and an import that is missing', () => {
  const schema = `edition = "2023"; import "missing.proto"; import "google/protobuf/duration.proto";
    message Pause { google.protobuf.Duration length = 1; }`;
  expect(decode(schema, '00 0a020803')).toEqual({ length: { seconds: 3n, nanos: 0n } });
});
