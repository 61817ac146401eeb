// The schemas that format-15.tar.gz holds. Never change them or their order.

import { replication } from '../../packages/testing/src/node-configurations.ts';
import type { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { HttpClient } from '../kit/http-client.ts';
import { until } from '../kit/until.ts';

interface Registered {
  readonly subject: string;
  readonly body: { readonly schema: string; readonly [field: string]: unknown };
  /** Makes a spelling that is equal only with `normalize=true`, which Avro always implies. */
  readonly reorder?: readonly [from: string, to: string];
}

const AVRO_MONEY = String.raw`{"type": "record", "name": "Money", "namespace": "shop", "doc": "Kč \u00e9 \"net\"", "fields": [
  {"name": "units", "type": {"type": "long"}, "default": 9223372036854775807},
  {"name": "rate", "type": "double", "default": 1.50e0}]}`;
const AVRO_ORDER = `{"type": "record", "name": "shop.Order", "fields": [
  {"name": "total", "type": ["null", "shop.Money"], "default": null, "aliases": ["sum"]},
  {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["OPEN", "DONE"]}},
  {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}}]}`;
const JSON_MONEY = `{"$schema": "https://json-schema.org/draft/2020-12/schema", "title": "Kč",
  "type": "number", "minimum": 0.10, "maximum": 1e21}`;
const JSON_ORDER = `{"type": "object", "required": ["total"],
  "properties": {"total": {"$ref": "money.json"}, "2": {"enum": ["b", "a", null]}, "1": true}}`;
const PROTOBUF_MONEY = `syntax = "proto2"; package shop;
  message Money {
    required int64 units = 1 [default = 9223372036854775807];
    optional string currency = 2 [deprecated = true, default = "Kč"];
    repeated sint32 parts = 3 [packed = true];
    extensions 100 to max;
  }
  extend Money { optional double rate = 100 [default = 1.50]; }`;
const IMPORTS = ['import "shop/money.proto";', 'import "google/protobuf/timestamp.proto";'];
const PROTOBUF_ORDER = `syntax = "proto3"; package shop; ${IMPORTS.join(' ')}
  option java_package = "com.example"; option go_package = "shop/orders";
  // An order.
  message Order {
    reserved 8 to 9; reserved "old";
    enum State { OPEN = 0; DONE = 1; }
    message Item { optional string sku = 1 [json_name = "SKU"]; }
    Money total = 2; State state = 1; map<string, Item> items = 3;
    oneof due { google.protobuf.Timestamp at = 4; bool now = 5; }
  }
  service Orders { rpc Watch(Order) returns (stream Order); }`;

const METADATA = { properties: { owner: 'Zoë', key: 'k' }, tags: { 'Order.total': ['PII'] }, sensitive: ['key'] };
const uses = (name: string, subject: string) => ({ references: [{ name, subject, version: 1 }] });

/** Their ids count from 1. */
export const REGISTERED: readonly Registered[] = [
  { subject: 'avro-money', body: { schema: AVRO_MONEY }, reorder: ['{"type": "long"}', '"long"'] },
  {
    subject: 'avro-value',
    body: { schema: AVRO_ORDER, ...uses('shop.Money', 'avro-money'), metadata: METADATA },
    reorder: ['"type": "enum", "name": "State"', '"name": "State", "type": "enum"'],
  },
  { subject: 'json money é', body: { schemaType: 'JSON', schema: JSON_MONEY } },
  {
    subject: 'json-value',
    body: { schemaType: 'JSON', schema: JSON_ORDER, ...uses('money.json', 'json money é') },
    reorder: ['"type": "object", "required": ["total"]', '"required": ["total"], "type": "object"'],
  },
  { subject: 'shop/money.proto', body: { schemaType: 'PROTOBUF', schema: PROTOBUF_MONEY } },
  {
    subject: 'protobuf-value',
    body: { schemaType: 'PROTOBUF', schema: PROTOBUF_ORDER, ...uses('shop/money.proto', 'shop/money.proto') },
    reorder: [IMPORTS.join(' '), IMPORTS.toReversed().join(' ')],
  },
  // The first version is permanently deleted, and the second is soft-deleted.
  ...['int', 'long', 'double'].map((type) => ({ subject: 'history', body: { schema: `["null",\n"${type}"]` } })),
];

export const IMPORTED = { id: 500, version: 7, guid: '01234567-89ab-cdef-0123-456789abcdef', schema: '[ "bytes" ]' };

export async function startRegistry(nodes: NodeCluster): Promise<HttpClient> {
  await nodes.startReady([1], {
    ...replication(1),
    'transaction.state.log.num.partitions': 1,
    ...nodes.schemaRegistry(1),
  });
  const registry = new HttpClient(new URL(nodes.schemaRegistryUrl(1)).host);
  await until('the registry responds', () => registry.json('GET /subjects'));
  return registry;
}
