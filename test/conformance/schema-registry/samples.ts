import type { JsonValue } from '@bufbuild/protobuf';

/** A schema with values. The values are JSON: text for Avro's bytes, and the JSON mapping for Protobuf. */
export type Sample = { readonly name: string; readonly values: readonly JsonValue[] } & (
  | { readonly type: 'AVRO' | 'JSON'; readonly schema: object | string; readonly references: Record<string, object> }
  | { readonly type: 'PROTOBUF'; readonly message: string }
);

/** Where a record names its schema: by the id before its value, or by the guid in a header. */
export type Placement = 'prefix' | 'header';

/** A Kafka client with serializers. Each call begins with an empty cache of schemas. */
export interface SerdeClient {
  readonly name: string;
  /** Registers the schema and its references, and produces the values. */
  write(sample: Sample, topic: string, placement: Placement): Promise<void>;
  read(sample: Sample, topic: string): Promise<unknown[]>;
  close(): Promise<void>;
}

const total = { cents: -1250, currencyCode: 'Kč' };
const orders = [
  { orderId: 2 ** 40, total, note: 'řeka 🌊', tags: ['gift', ''], itemCounts: { tea: 2 }, status: 'PAID' },
  { orderId: 0, total, note: null, tags: [], itemCounts: {}, status: 'NEW' },
];

const avroRecord = (name: string, fields: object) => ({
  type: 'record',
  name,
  namespace: 'shop',
  fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
});

const jsonObject = (properties: object) => ({
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  type: 'object',
  properties,
  required: Object.keys(properties),
});

export const samples: readonly Sample[] = [
  {
    name: 'avro',
    type: 'AVRO',
    schema: avroRecord('Order', {
      orderId: 'long',
      total: 'shop.Money',
      note: ['null', 'string'],
      tags: { type: 'array', items: 'string' },
      itemCounts: { type: 'map', values: 'int' },
      status: { type: 'enum', name: 'Status', symbols: ['NEW', 'PAID'] },
    }),
    references: { 'shop.Money': avroRecord('Money', { cents: 'int', currencyCode: 'string' }) },
    values: orders,
  },
  // Confluent's serializers omit the length of these bytes, unlike Avro.
  { name: 'avro-bytes', type: 'AVRO', schema: 'bytes', references: {}, values: ['\0řeka'] },
  {
    name: 'json',
    type: 'JSON',
    schema: jsonObject({
      orderId: { type: 'integer' },
      total: { $ref: 'money.json' },
      note: { type: ['string', 'null'] },
      tags: { type: 'array', items: { type: 'string' } },
      itemCounts: { type: 'object', additionalProperties: { type: 'integer' } },
      status: { enum: ['NEW', 'PAID'] },
    }),
    references: { 'money.json': jsonObject({ cents: { type: 'integer' }, currencyCode: { type: 'string' } }) },
    values: orders,
  },
  {
    name: 'protobuf',
    type: 'PROTOBUF',
    message: 'shop.Order',
    values: [
      { ...orders[0]!, orderId: '9223372036854775807', placedAt: '2026-05-12T08:30:00.250Z', address: 'Kampa 1' },
      { note: '', locker: -7 },
    ],
  },
  { name: 'protobuf-nested', type: 'PROTOBUF', message: 'shop.Invoice.Line', values: [{ amount: total }] },
  { name: 'protobuf-after-map', type: 'PROTOBUF', message: 'shop.Refund.Line', values: [{ amount: total }] },
];
