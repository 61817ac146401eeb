import { Errors, errorInfo, type Offset, type Timestamp, type TopicId } from '@moldau/core';
import { decodeBatch, encodeBatch } from '@moldau/records';
import { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';

const TOPIC = 'of-the-honest-client';
const RECORDS = 10;

/** Repeatedly produces, consumes and compares records, until it is stopped or finds an error. */
export class WellBehavedClient {
  readonly #conversation: KafkaConversation;
  readonly #topicId: TopicId;
  #records = 0;
  #isStopping = false;
  readonly #work: Promise<string | undefined>;

  private constructor(conversation: KafkaConversation, topicId: TopicId) {
    this.#conversation = conversation;
    this.#topicId = topicId;
    this.#work = this.#run().catch((error: Error) => error.message);
  }

  static async start(port: number): Promise<WellBehavedClient> {
    const conversation = await KafkaConversation.open(port);
    const topics = [{ name: TOPIC, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
    const created = await conversation.request('createTopics', { topics });
    expectNone(created.topics[0]!.errorCode);
    return new WellBehavedClient(conversation, created.topics[0]!.topicId as TopicId);
  }

  /** The number of records that were consumed exactly as they were produced. */
  get records(): number {
    return this.#records;
  }

  get bytesSent(): number {
    return this.#conversation.bytesSent;
  }

  /** Stops the client. Resolves to its error message, if there was an error. */
  async stop(): Promise<string | undefined> {
    this.#isStopping = true;
    const failure = await this.#work;
    this.#conversation.close();
    return failure;
  }

  async #run(): Promise<undefined> {
    while (!this.#isStopping) {
      const values = Array.from({ length: RECORDS }, (_, i) => `record ${this.#records + i}`);
      await this.#produce(values);
      const found = await this.#consume();
      if (found.join() !== values.join()) throw new Error(`sent ${values.join()} and read ${found.join()}`);
      this.#records += RECORDS;
    }
  }

  async #produce(values: readonly string[]): Promise<void> {
    const timestamp = Date.now() as Timestamp;
    const records = encodeBatch({ records: values.map((value) => ({ timestamp, value: Buffer.from(value) })) });
    const topicData = [{ topicId: this.#topicId, partitionData: [{ index: 0, records }] }];
    const { responses } = await this.#conversation.request('produce', { acks: -1, timeoutMs: 30_000, topicData });
    const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
    expectNone(errorCode);
    if (baseOffset !== this.#records) throw new Error(`record ${this.#records} was given offset ${baseOffset}`);
  }

  async #consume(): Promise<string[]> {
    const partitions = [{ partition: 0, fetchOffset: this.#records as Offset, partitionMaxBytes: 1_000_000 }];
    const topics = [{ topicId: this.#topicId, partitions }];
    const request = { maxWaitMs: 30_000, minBytes: 1, topics, forgottenTopicsData: [] };
    const { errorCode, responses } = await this.#conversation.request('fetch', request);
    expectNone(errorCode);
    const partition = responses[0]!.partitions[0]!;
    expectNone(partition.errorCode);
    return decodeBatch(partition.records!).map(({ value }) => String(value));
  }
}

function expectNone(errorCode: number): void {
  if (errorCode !== Errors.NONE) throw new Error(`a valid request failed: ${errorInfo(errorCode).name}`);
}
