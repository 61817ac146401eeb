import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createMutableRegistry, type FileRegistry, fromJson, type JsonValue, toJson } from '@bufbuild/protobuf';
import { installConfluent, installConfluentRegistry } from '../../kit/clients/install-confluent.ts';
import type { Sample, SerdeClient } from './samples.ts';

const require = createRequire(import.meta.url);
const CLASS_PREFIXES = { AVRO: 'Avro', JSON: 'Json', PROTOBUF: 'Protobuf' };
const TIMEOUT_MS = 60_000;

interface ConsumedRecord {
  readonly value: Buffer;
  readonly headers?: readonly object[];
}

/** Confluent's serializers for JavaScript, with Confluent's producer and consumer. */
export async function javascriptClient(bootstrap: string, url: string, protos: FileRegistry): Promise<SerdeClient> {
  const folder = await installConfluentRegistry();
  // The package's index would also load the SDKs of three clouds.
  const modules = ['schemaregistry-client', 'serde/serde', 'serde/avro', 'serde/json', 'serde/protobuf'];
  const library = Object.assign({}, ...modules.map((name) => require(join(folder, 'dist', name))));
  const { Kafka, logLevel } = require(await installConfluent()).KafkaJS;
  const producer = new Kafka({ kafkaJS: { brokers: bootstrap.split(','), logLevel: logLevel.ERROR } }).producer();
  await producer.connect();
  const newRegistry = () => new library.SchemaRegistryClient({ baseURLs: [url] });
  const serde = (sample: Sample, kind: 'Serializer' | 'Deserializer', config: object = {}) =>
    new library[CLASS_PREFIXES[sample.type] + kind](newRegistry(), library.SerdeType.VALUE, {
      validate: true,
      ...config,
    });

  /** Returns the serializer's config. Only the one for Protobuf can register references itself. */
  async function prepare(sample: Sample, topic: string): Promise<object> {
    if (sample.type === 'PROTOBUF') return { autoRegisterSchemas: true, registry: createMutableRegistry(protos) };
    const register = (subject: string, schema: unknown, references: object[] = []) =>
      newRegistry().registerFullResponse(subject, {
        schemaType: sample.type,
        schema: JSON.stringify(schema),
        references,
      });
    const references = Object.entries(sample.references).map(async ([name, schema]) => {
      const subject = `${topic}.${name}`;
      return { name, subject, version: (await register(subject, schema)).version };
    });
    return { useSchemaId: (await register(`${topic}-value`, sample.schema, await Promise.all(references))).id };
  }

  return {
    name: 'javascript',
    async write(sample, topic, placement) {
      const inHeader = placement === 'header' && { schemaIdSerializer: library.HeaderSchemaIdSerializer };
      const serializer = serde(sample, 'Serializer', { ...(await prepare(sample, topic)), ...inHeader });
      for (const each of sample.values) {
        const headers = {};
        const value = await serializer.serialize(topic, toMessage(sample, each, protos), headers);
        await producer.send({ topic, messages: [{ value, headers }] });
      }
    },
    async read(sample, topic) {
      const deserializer = serde(sample, 'Deserializer');
      const values: unknown[] = [];
      for (const { value, headers = [] } of await consume(bootstrap, topic, sample.values.length)) {
        const message = await deserializer.deserialize(topic, value, Object.assign({}, ...headers));
        if (sample.type === 'PROTOBUF') values.push(toJson(protos.getMessage(sample.message)!, message));
        else values.push(sample.schema === 'bytes' ? String(message) : structuredClone(message));
      }
      return values;
    },
    close: () => producer.disconnect(),
  };
}

function toMessage(sample: Sample, value: JsonValue, protos: FileRegistry): unknown {
  if (sample.type === 'PROTOBUF') return fromJson(protos.getMessage(sample.message)!, value);
  return sample.schema === 'bytes' ? Buffer.from(String(value)) : value;
}

async function consume(bootstrap: string, topic: string, count: number): Promise<ConsumedRecord[]> {
  const { KafkaConsumer } = require(await installConfluent());
  const consumer = new KafkaConsumer({
    'bootstrap.servers': bootstrap,
    'group.id': topic,
    'enable.auto.commit': false,
  });
  await promisify(consumer.connect).call(consumer, { topic });
  try {
    consumer.setDefaultConsumeTimeout(TIMEOUT_MS);
    consumer.assign([{ topic, partition: 0, offset: 0 }]);
    return await promisify(consumer.consume).call(consumer, count);
  } finally {
    await promisify(consumer.disconnect).call(consumer);
  }
}
