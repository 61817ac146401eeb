// The example codec with Confluent's serializers.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { text, topic } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { registryCodec } from '../../../docs/sdk/examples/schema-registry/registry-codec.ts';
import { installConfluentRegistry } from '../../kit/clients/install-confluent.ts';

const confluent = createRequire(import.meta.url)(await installConfluentRegistry());
const { AvroDeserializer, AvroSerializer, SchemaRegistryClient, SerdeType } = confluent;

const fields = [{ name: 'cents', type: 'int' }];
const schema = { schemaType: 'AVRO', schema: JSON.stringify({ type: 'record', name: 'Order', fields }) };

let cluster: TestCluster;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
});
afterAll(() => cluster.stop());

function avroTopic(name: string, registry: unknown, options: object = {}) {
  const serializer = new AvroSerializer(registry, SerdeType.VALUE, { useLatestVersion: true, ...options });
  const deserializer = new AvroDeserializer(registry, SerdeType.VALUE, {});
  return topic(name, { key: text, value: registryCodec<{ cents: number }>({ serializer, deserializer }) });
}

/** `mock://` selects the library's own registry in memory. */
async function start(name: string, options?: object) {
  const registry = SchemaRegistryClient.newClient({ baseURLs: ['mock://'] });
  await registry.register(`${name}-value`, schema, false);
  const client = await cluster.client();
  await client.admin.createTopics([{ name }, { name: `${name}.failed` }]);
  return { client, producer: client.producer(), orders: avroTopic(name, registry, options) };
}

test("writes Confluent's wire format in order, rejects a wrong field, and dead-letters foreign bytes", async () => {
  const { client, producer, orders } = await start('avro');
  await producer.sendMany([1, 2].map((cents) => ({ topic: orders, key: 'c7', value: { cents } })));
  const wrong = producer.send({ topic: orders, key: 'c7', value: { cents: 'many' as never } });
  await expect(wrong).rejects.toThrow(/cannot encode the value .* at cents/);
  await producer.send({ topic: 'avro', key: 'c7', value: 'not Avro' });
  await producer.send({ topic: orders, key: 'c7', value: { cents: 3 } });
  // A zero byte, the schema id in four bytes, and the number 1 in Avro's zigzag encoding.
  expect((await cluster.records('avro'))[0]!.value!.toString('hex')).toBe('000000000102');

  const seen: number[] = [];
  const consumer = client.consumer({ group: 'avro', topics: [orders], from: 'beginning' });
  void consumer.run({ deadLetterTopic: 'avro.failed', handle: ({ value }) => seen.push(value.cents) });
  await expect.poll(() => seen).toEqual([1, 2, 3]);
  expect((await cluster.records('avro.failed')).map(({ value }) => String(value))).toEqual(['not Avro']);
});

test('carries the schema id in a header', async () => {
  const { producer, orders } = await start('header', { schemaIdSerializer: confluent.HeaderSchemaIdSerializer });
  await producer.send({ topic: orders, key: 'c7', value: { cents: 1 } });
  const [record] = await cluster.records(orders);
  expect([record!.value.cents, record!.raw.value!.length, record!.headers[0]![0]]).toEqual([1, 1, '__value_schema_id']);
});

test.each(['responds with 503', 'drops the connection'])('a registry that %s causes a retriable error', async (how) => {
  const name = how.replaceAll(' ', '-');
  const { producer, orders } = await start(name);
  await producer.send({ topic: orders, key: 'c7', value: { cents: 1 } });
  await using server = createServer((request, response) => {
    if (how === 'drops the connection') request.destroy();
    else response.writeHead(503, { 'content-type': 'application/json' }).end('{"error_code":50301,"message":"down"}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const baseURLs = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`];
  const failing = SchemaRegistryClient.newClient({ baseURLs, maxRetries: 0, createAxiosDefaults: { proxy: false } });
  const error = await cluster.records(avroTopic(name, failing)).catch((failure) => failure);
  expect([error.retriable, error.raw.offset, error.record]).toEqual([true, 0, undefined]);
});
