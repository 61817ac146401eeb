import type { IHeaders, Kafka, KafkaMessage } from 'kafkajs';
import type { ReadRecord } from './third-party-client.ts';

/** The internal cluster object on which the KafkaJS consumer is built. */
interface InnerCluster {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
  addTargetTopic(topic: string): Promise<void>;
  findLeaderForPartitions(topic: string, partitions: readonly number[]): Record<string, readonly number[]>;
  findBroker(options: { nodeId: string }): Promise<InnerBroker>;
}

interface InnerBroker {
  fetch(options: object): Promise<{ responses: { partitions: { messages: KafkaMessage[] }[] }[] }>;
}

const MAX_BYTES = 2 ** 20;

/** Reads one partition through the internals of KafkaJS, because its public consumer requires a group. */
export class KafkaJsReader {
  readonly #cluster: InnerCluster;

  constructor(kafka: Kafka) {
    const makeCluster = Object.getOwnPropertySymbols(kafka).find(({ description }) =>
      /createCluster/.test(description!),
    );
    this.#cluster = (kafka as unknown as Record<symbol, (options: object) => InnerCluster>)[makeCluster!]!({});
  }

  connect(): Promise<void> {
    return this.#cluster.connect();
  }

  close(): Promise<void> {
    return this.#cluster.disconnect();
  }

  async read(topic: string, partition: number, count: number): Promise<ReadRecord[]> {
    await this.#cluster.addTargetTopic(topic);
    const [nodeId] = Object.keys(this.#cluster.findLeaderForPartitions(topic, [partition]));
    const leader = await this.#cluster.findBroker({ nodeId: nodeId! });
    const records: ReadRecord[] = [];
    while (records.length < count) {
      const partitions = [{ partition, fetchOffset: String(records.length), maxBytes: MAX_BYTES }];
      const { responses } = await leader.fetch({ isolationLevel: 1, topics: [{ topic, partitions }] });
      const messages = responses[0]!.partitions[0]!.messages;
      if (messages.length === 0) throw new Error(`${records.length} of ${count} records were fetched`);
      records.push(...messages.map((message) => toRecord(partition, message)));
    }
    return records;
  }
}

function toRecord(partition: number, { offset, timestamp, key, value, headers = {} }: KafkaMessage): ReadRecord {
  return { partition, offset: Number(offset), timestamp: Number(timestamp), key, value, headers: [...pairs(headers)] };
}

/** KafkaJS returns the values of a repeated header as an array. This yields one pair per value. */
function* pairs(headers: IHeaders): Generator<readonly [string, Buffer | null]> {
  for (const [name, values] of Object.entries(headers))
    for (const value of Array.isArray(values) ? values : [values])
      yield [name, value === undefined || value === null ? null : Buffer.from(value)];
}
