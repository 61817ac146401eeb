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

const SYNTAXES = ['syntax = "proto3";', 'edition = "2023";'];

test.each(SYNTAXES)('a type name resolves from the innermost scope outward, never inward: %s', (syntax) => {
  const schema = `${syntax} package shop.v1;
    message Order {
      Status status = 1; Price price = 2; map<int32, Status> history = 3; Item item = 4; v1.Status full = 5;
      message Item { Status status = 1; enum Status { UNKNOWN = 0; CANCELLED = 1; } message Price { bool free = 1; } }
    }
    enum Status { UNKNOWN = 0; PAID = 1; }
    message Price { int32 cents = 1; }`;
  expect(decode(schema, '00 0801 12020807 1a0408011001 22020801 2801')).toEqual({
    status: 'PAID',
    price: { cents: 7n },
    history: { 1: 'PAID' },
    item: { status: 'CANCELLED' },
    full: 'PAID',
  });
});

test.each(SYNTAXES)('a type of the own package hides one without a package: %s', (syntax) => {
  const dependencies = [{ name: 'old.proto', schema: `${syntax} enum Status { OLD = 0; GONE = 1; }` }];
  const schema = `${syntax} package shop; import "old.proto";
    message Order { Status status = 1; .Status old = 2; } enum Status { NEW = 0; PAID = 1; }`;
  const decoded = protobufDecoder({ schema, dependencies })(Buffer.from('08011001', 'hex'), false);
  expect(decoded).toEqual({ status: 'PAID', old: 'GONE' });
});

test.each(SYNTAXES)('a message is chosen by its full name first, and never guessed: %s', (syntax) => {
  const schema = `${syntax} package shop;
    message Cart { message Item { int32 a = 1; } message Line { int32 b = 1; } }
    message Order { message Line { int32 c = 1; } }
    message Item { int32 d = 1; }`;
  for (const name of ['Item', 'shop.Item']) expect(decode(schema, '0801', name)).toEqual({ d: 1n });
  expect(decode(schema, '0801', 'Order.Line')).toEqual({ c: 1n });
  expect(() => decode(schema, '0801', 'Line')).toThrow('Line may be shop.Cart.Line or shop.Order.Line');
});

test.each(['', 'import "missing.proto";'])('extensions, groups and built-in types have their names: %j', (more) => {
  const schema = `package shop; import "google/protobuf/struct.proto"; ${more}
    message Order { optional google.protobuf.Value v = 1; optional group GiftNote = 2 {} extensions 10 to 20; }
    message Notes { message Inner { message Order { extensions 10 to 20; } } extend Order { optional int32 n = 10; } }`;
  expect(decode(schema, '00 0a031a0178 1314 5007')).toEqual({
    v: { stringValue: 'x' },
    giftNote: {},
    '.shop.Notes.n': 7n,
  });
});
