import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, expectTypeOf, test } from 'vitest';
import type { Codec } from '../../../packages/client/src/index.ts';
import { ParsedSchema } from '../../../packages/schema-formats/src/index.ts';
import {
  create,
  loadDescriptors,
  TimestampSchema,
} from '../../../packages/schema-formats/src/testing/protobuf-descriptors.ts';
import { schemaRegistry } from '../../../packages/schemas/src/index.ts';
import { startCluster } from '../../../packages/testing/src/index.ts';

const cluster = await startCluster({ schemaRegistry: true });
afterAll(() => cluster.stop());
const url = cluster.schemaRegistryUrl!;
const schemas = () => schemaRegistry({ url });
const MONEY = 'shop/money.proto';
const textOf = (path: string) => readFileSync(join(import.meta.dirname, 'protobuf-files', path), 'utf8');

function typeOf(name: string, text: string) {
  const dependencies = [{ name: MONEY, schema: textOf(MONEY) }];
  const serialized = (schema: string) =>
    new ParsedSchema({ schemaType: 'PROTOBUF', schema, dependencies }).forms().serialized!;
  return loadDescriptors(
    new Map([
      [MONEY, serialized(textOf(MONEY))],
      ['main.proto', serialized(text)],
    ]),
  ).getMessage(name)!;
}

async function call(route: string, body: object) {
  const [method, path] = route.split(' ') as [string, string];
  const headers = { 'content-type': 'application/json' };
  return await (await fetch(url + path, { method, headers, body: JSON.stringify(body) })).json();
}

async function write(codec: Codec<unknown>, topic: string, value: unknown) {
  const headers: [string, Buffer][] = [];
  return { headers, data: Buffer.from(await codec.encode(value, { topic, part: 'value', headers })) };
}

async function read(codec: Codec<unknown>, data: Buffer, headers: [string, Buffer][] = []) {
  return await codec.decode(data, { topic: 'any', part: 'value', headers });
}

const SHOP = `syntax = "proto3"; package a.b; import "${MONEY}";`;
const ORDER = 'message Order { shop.Money total = 1; map<bool, bool> flags = 2; message Item { string sku = 1; } }';
const Order = typeOf('a.b.Order', SHOP + ORDER);
const order = create(Order, { total: { cents: -5n } });

test('registers imports as references, under the id that the text has', async () => {
  const { data } = await write(schemas().protobuf(Order), 'orders', order);
  expect([...data.subarray(5)]).toEqual([0, 10, 2, 8, 9]);
  const references = [{ name: MONEY, subject: MONEY, version: 1 }];
  const found = await call('POST /subjects/orders-value', { schemaType: 'PROTOBUF', schema: SHOP + ORDER, references });
  expect(found).toMatchObject({ id: data.readInt32BE(1), references });
});

const [ITEM, FLAGS] = ['message Item { string sku = 1; }', 'map<bool, bool> flags = 1;'];
const cart = (body: string) => `syntax = "proto3"; message Outer { message Cart { ${body} } }`;

test('finds the version of a printer that has moved a map ahead of a nested message', async () => {
  const found = await call('POST /subjects/carts-value/versions', {
    schemaType: 'PROTOBUF',
    schema: cart(FLAGS + ITEM),
  });
  const Item = typeOf('Outer.Cart.Item', cart(ITEM + FLAGS));
  const { data } = await write(schemas().protobuf(Item, { register: false }), 'carts', create(Item, { sku: 'a' }));
  expect(found).toMatchObject({ id: data.readInt32BE(1) });
  const Moved = typeOf('Outer.Cart.Item', cart(FLAGS + ITEM));
  expect(await read(schemas().protobuf(Moved), data)).toMatchObject({ sku: 'a' });
});

test('avoids an imported text in which its indexes name the entry type of a map, or else warns of it', async () => {
  const entry = 'message FlagsEntry { option map_entry = true; bool key = 1; bool value = 2; }';
  const schema = cart(`repeated FlagsEntry flags = 1; ${entry} ${ITEM}`);
  await call('PUT /mode/imported-value', { mode: 'IMPORT' });
  await call('POST /subjects/imported-value/versions', { schemaType: 'PROTOBUF', schema, id: 900 });
  await call('PUT /mode/imported-value', { mode: 'READWRITE' });
  const send = async (body: string) => {
    const [Item, warnings] = [typeOf('Outer.Cart.Item', cart(body)), [] as string[]];
    const warn = (message: string) => void warnings.push(message);
    const data = await schemas()
      .protobuf(Item)
      .encode(create(Item), { topic: 'imported', part: 'value', headers: [], warn });
    return { isImported: Buffer.from(data).readInt32BE(1) === 900, warnings };
  };
  expect(await send(FLAGS + ITEM)).toEqual({
    isImported: true,
    warnings: [expect.stringMatching(/imported-value.* as Outer.Cart.FlagsEntry/)],
  });
  expect(await send(ITEM + FLAGS)).toEqual({ isImported: false, warnings: [] });
});

test('decodes without the registry if the indexes match, or if there is no prefix', async () => {
  const unknownId = Buffer.of(0, 1, 2, 3, 4, 0, 10, 2, 8, 9);
  for (const data of [unknownId, unknownId.subarray(6)])
    expect(await read(schemas().protobuf(Order), data)).toEqual(order);
});

test.each(['prefix', 'header'] as const)(
  'distinguishes a moved message from another one, with the id in the %s',
  async (id) => {
    const text = SHOP + Array.from({ length: 70 }, (_, index) => `message M${index} {}`).join('') + ORDER;
    const [Moved, Other] = [typeOf('a.b.Order', text), typeOf('a.b.M1', text)];
    const moved = await write(schemas().protobuf(Moved, { id }), id, order);
    const other = await write(schemas().protobuf(Other, { id }), id, create(Other));
    const reader = schemas().protobuf(Order);
    expect(await read(reader, moved.data, moved.headers)).toEqual(order);
    await expect(read(reader, other.data, other.headers)).rejects.toThrow('holds a.b.M1, not a.b.Order');
  },
);

test('reads indexes that count the entry type of a map', async () => {
  const Item = Order.nestedMessages[0]!;
  const { data } = await write(schemas().protobuf(Item), 'items', create(Item, { sku: 'a' }));
  expect([...data.subarray(5, 8)]).toEqual([4, 0, 0]);
  data[7] = 2;
  expect(await read(schemas().protobuf(Item), data)).toMatchObject({ sku: 'a' });
});

test.each(['Legacy.Row', 'Legacy.Between', 'Legacy.Left', 'Last'])('finds %s among groups', async (name) => {
  const type = typeOf(name, textOf('legacy.proto'));
  const { data } = await write(schemas().protobuf(type), 'legacy', create(type, { a: 1 }));
  await expect(read(schemas().protobuf(Order), data)).rejects.toThrow(`holds ${name}, not`);
});

test('rejects broken indexes, values of another type, and schemas of anything but a message', async () => {
  const codec = schemas().protobuf(Order);
  for (const indexes of [[], [1], [4, 0], [2, 0x80], [0xfe, 0xff, 0x7f]])
    await expect(read(codec, Buffer.from([0, 0, 0, 0, 1, ...indexes]))).rejects.toThrow('truncated or invalid');
  await expect(write(codec, 'orders', create(TimestampSchema))).rejects.toThrow('not a message a.b.Order');
  expect(() => schemas().protobuf(Order.file as never)).toThrow('needs the schema of a message');
});

test('takes its type from generated code', async () => {
  const [codec, value] = [schemas().protobuf(TimestampSchema), create(TimestampSchema, { seconds: 7n })];
  expectTypeOf(codec).toEqualTypeOf<Codec<typeof value>>();
  expect(await read(codec, (await write(codec, 'times', value)).data)).toEqual(value);
});
