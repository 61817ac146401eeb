import { createRequire } from 'node:module';
import { type Compression, compress, decompress } from '@moldau/records';
import kafkajs, { type Admin, type EachMessageHandler, type Kafka, type Producer } from 'kafkajs';
import { KafkaJsReader } from './kafkajs-reader.ts';
import { PARTITIONS } from './sample-records.ts';
import type {
  Codec,
  PourOptions,
  RecordPosition,
  SentRecord,
  Session,
  ThirdPartyClient,
} from './third-party-client.ts';

const { CompressionCodecs, CompressionTypes, ConfigResourceTypes, logLevel } = kafkajs;

const types = {
  none: CompressionTypes.None,
  gzip: CompressionTypes.GZIP,
  snappy: CompressionTypes.Snappy,
  lz4: CompressionTypes.LZ4,
  zstd: CompressionTypes.ZSTD,
};

const MAX_BYTES = 2 ** 26;

// KafkaJS includes only gzip. The other codecs must be registered as plug-ins.
for (const codec of ['snappy', 'lz4', 'zstd'] satisfies Compression[])
  Object.assign(CompressionCodecs, {
    [types[codec]]: () => ({
      compress: async ({ buffer }: { buffer: Buffer }) => compress(codec, buffer),
      decompress: async (bytes: Buffer) => decompress(codec, bytes, MAX_BYTES),
    }),
  });

/** The most widely used Node client. It uses almost no flexible API version. */
export const kafkaJs: ThirdPartyClient = {
  name: 'kafkajs',
  install: async () => (createRequire(import.meta.url)('kafkajs/package.json') as { version: string }).version,
  async connect(bootstrap) {
    const statistics = { retries: 0 };
    const kafka = new kafkajs.Kafka({
      brokers: bootstrap.split(','),
      logLevel: logLevel.ERROR,
      logCreator: () => (entry) => {
        if (entry.log.retryCount !== undefined) statistics.retries++;
      },
    });
    const admin = kafka.admin();
    await admin.connect();
    const reader = new KafkaJsReader(kafka);
    await reader.connect();
    return new KafkaJsSession(kafka, admin, reader, statistics);
  },
  toSupported: (record) => ({ ...record, headers: record.headers.filter(([, value]) => value !== null) }),
};

class KafkaJsSession implements Session {
  readonly #kafka: Kafka;
  readonly #admin: Admin;
  readonly #reader: KafkaJsReader;
  readonly #statistics: { readonly retries: number };

  #pouring: Producer | undefined;

  constructor(kafka: Kafka, admin: Admin, reader: KafkaJsReader, statistics: { readonly retries: number }) {
    this.#statistics = statistics;
    this.#kafka = kafka;
    this.#admin = admin;
    this.#reader = reader;
  }

  createTopic(topic: string, numPartitions: number, configs: Record<string, string>) {
    const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value }));
    return this.#admin.createTopics({ topics: [{ topic, numPartitions, replicationFactor: 3, configEntries }] });
  }

  deleteTopic(topic: string) {
    return this.#admin.deleteTopics({ topics: [topic] });
  }

  addPartitions(topic: string, count: number) {
    return this.#admin.createPartitions({ topicPartitions: [{ topic, count }] });
  }

  alterConfig(topic: string, name: string, value: string) {
    const resource = { type: ConfigResourceTypes.TOPIC, name: topic, configEntries: [{ name, value }] };
    return this.#admin.alterConfigs({ validateOnly: false, resources: [resource] });
  }

  async describeConfig(topic: string, name: string) {
    const resources = [{ type: ConfigResourceTypes.TOPIC, name: topic, configNames: [name] }];
    const found = await this.#admin.describeConfigs({ includeSynonyms: false, resources });
    return found.resources[0]!.configEntries[0]!.configValue;
  }

  topics() {
    return this.#admin.listTopics();
  }

  async leaders(topic: string) {
    const { topics } = await this.#admin.fetchTopicMetadata({ topics: [topic] });
    return topics[0]!.partitions.sort((a, b) => a.partitionId - b.partitionId).map(({ leader }) => leader);
  }

  async produce(topic: string, codec: Codec, records: readonly SentRecord[]) {
    const producer = this.#kafka.producer({ idempotent: true });
    await producer.connect();
    const messages = records.map(({ headers, timestamp, ...record }) => ({
      ...record,
      headers: Object.fromEntries(
        Map.groupBy(headers, ([name]) => name)
          .entries()
          .map(([name, all]) => [name, all.map(([, value]) => value!)]),
      ),
      ...(timestamp !== undefined && { timestamp: String(timestamp) }),
    }));
    await producer.send({ topic, acks: -1, compression: types[codec], messages });
    await producer.disconnect();
  }

  async pour(topic: string, first: number, count: number, { idempotent = true }: PourOptions = {}) {
    if (this.#pouring === undefined) {
      // By default KafkaJS gives up after five retries, and one leader election can outlast them all.
      this.#pouring = this.#kafka.producer({ idempotent, maxInFlightRequests: 1, retry: { retries: 50 } });
      await this.#pouring.connect();
    }
    const producer = this.#pouring;
    const numbers = Array.from({ length: count }, (_, index) => first + index);
    // Send to one partition at a time. If a leader moves to a broker that has already responded, KafkaJS 2.2.4 applies
    // that response to both partitions.
    for (const [partition, some] of Map.groupBy(numbers, (number) => number % PARTITIONS))
      await producer.send({ topic, acks: -1, messages: some.map((number) => ({ value: String(number), partition })) });
    return [];
  }

  async endPour() {
    await this.#pouring?.disconnect();
    return { failed: 0, retries: this.#statistics.retries };
  }

  consume(topic: string, partition: number, count: number) {
    return this.#reader.read(topic, partition, count);
  }

  async readInGroup(topic: string, groupId: string, count: number) {
    const consumer = this.#kafka.consumer({ groupId });
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    const positions: RecordPosition[] = [];
    await new Promise<void>((resolve, reject) => {
      consumer.on(consumer.events.CRASH, ({ payload }) => {
        if (!payload.restart) reject(payload.error);
      });
      const eachMessage: EachMessageHandler = async ({ partition, message }) => {
        positions.push({ partition, offset: Number(message.offset) });
        if (positions.length === count) resolve();
      };
      consumer.run({ eachMessage }).catch(reject);
    });
    await consumer.disconnect();
    return positions;
  }

  async offsetAt(topic: string, partition: number, timestamp: number) {
    const offsets = await this.#admin.fetchTopicOffsetsByTimestamp(topic, timestamp);
    return Number(offsets.find((one) => one.partition === partition)!.offset);
  }

  async close() {
    await this.#reader.close();
    await this.#admin.disconnect();
  }
}
