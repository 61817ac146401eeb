import { type FileRegistry, fromJson, type JsonValue, type Message, toJson } from '@bufbuild/protobuf';
import { type Cluster, type Codec, topic } from '@moldau/client';
import { schemaRegistry } from '@moldau/schemas';
import { z } from 'zod';
import { readTopic } from '../../../packages/testing/src/read-topic.ts';
import type { Placement, Sample, SerdeClient } from './samples.ts';

/** The SDK derives the JSON sample's schemas from these. */
const Money = z.object({ cents: z.int(), currencyCode: z.string() });
const Order = z.object({
  orderId: z.int(),
  total: Money,
  note: z.string().nullable(),
  tags: z.array(z.string()),
  itemCounts: z.record(z.string(), z.int()),
  status: z.enum(['NEW', 'PAID']),
});

export function sdkClient(cluster: Cluster, url: string, protos: FileRegistry): SerdeClient {
  const producer = cluster.producer();

  /** Returns the calls on a typed topic, which convert between a sample's values and those of the codec. */
  function typed<Value, Input>(
    name: string,
    codec: Codec<Value, Input>,
    toInput: (value: JsonValue) => Input,
    toSample: (value: Value) => unknown,
  ) {
    const typedTopic = topic(name, { value: codec as Codec<unknown> });
    return {
      send: (value: JsonValue) => producer.send({ topic: typedTopic, value: toInput(value) }),
      read: async () => (await readTopic(cluster, typedTopic)).map(({ value }) => toSample(value as Value)),
    };
  }

  function open(sample: Sample, topicName: string, id: Placement = 'prefix') {
    const schemas = schemaRegistry({ url });
    const reference = <Schema>(name: string, schema: Schema) => ({ name, subject: `${topicName}.${name}`, schema });
    if (sample.type === 'PROTOBUF') {
      const message = protos.getMessage(sample.message)!;
      const codec = schemas.protobuf(message, { id });
      return typed(
        topicName,
        codec,
        (value) => fromJson(message, value),
        (value) => toJson(message, value as Message),
      );
    }
    if (sample.type === 'JSON') {
      const codec = schemas.json(Order, { id, references: [reference('money.json', Money)] });
      return typed(topicName, codec, Order.parse, (order) => order);
    }
    if (sample.schema === 'bytes')
      return typed(topicName, schemas.avro<Buffer>('bytes', { id }), (value) => Buffer.from(String(value)), String);
    const references = Object.entries(sample.references).map(([name, schema]) => reference(name, schema));
    return typed(
      topicName,
      schemas.avro<{ orderId: bigint }>(sample.schema, { id, references }),
      (value) => Order.extend({ orderId: z.coerce.bigint() }).parse(value),
      (order) => ({ ...order, orderId: Number(order.orderId) }),
    );
  }

  return {
    name: 'sdk',
    write: async (sample, name, placement) =>
      void (await Promise.all(sample.values.map(open(sample, name, placement).send))),
    read: (sample, name) => open(sample, name).read(),
    close: () => producer.close(),
  };
}
