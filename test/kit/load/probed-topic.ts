import { connect } from '@moldau/client';
import { type ErrorCode, Errors, errorInfo, type ProducerId, type Timestamp } from '@moldau/core';
import { crc32c, decodeBatch, encodeBatch, leaderEpochOf, splitBatches } from '@moldau/records';
import type { NodeProcess } from '../clusters/node-process.ts';
import { KafkaConversation } from '../protocol/kafka-conversation.ts';
import { until } from '../until.ts';

/** The last versions that name a topic rather than its id. */
const PRODUCE_VERSION = 12;
const FETCH_VERSION = 12;
const FIRST_TIME = 1_790_000_000_000;
const VALUE_BYTES = 40_000;
const BYTES_MAX = 50_000_000;
const PRODUCER = { producerId: 4711 as ProducerId, producerEpoch: 0 };

/** What a client can learn about the topic. */
export interface Observation {
  /** The partition, offset, leader epoch and checksum of each record. */
  readonly records: readonly string[];
  /** The offset that a lookup finds for the time of each record of partition 0. */
  readonly byTime: readonly number[];
  /** The end of each leader epoch of partition 0. */
  readonly byEpoch: readonly string[];
}

/**
 * The topic `probed` on a single node. One idempotent producer writes it, whose sequence numbers equal the offsets.
 * Partition 0 has large records in several segments, so that each record has an entry in the indexes.
 */
export class ProbedTopic {
  static readonly NAME = 'probed';
  static readonly PARTITIONS = 24;
  readonly #node: NodeProcess;

  constructor(node: NodeProcess) {
    this.#node = node;
  }

  async create(): Promise<void> {
    await using client = await connect({ bootstrap: this.#node.client });
    const configs = { 'segment.bytes': '1048576', 'retention.ms': '-1' };
    await client.admin.createTopic({ name: ProbedTopic.NAME, partitions: ProbedTopic.PARTITIONS, configs });
    for (let partition = 1; partition < ProbedTopic.PARTITIONS; partition++) await this.write(0, 1, partition);
  }

  /** Creates the topic with offsets 30 to 89 in partition 0, from three leader epochs. The node is stopped afterward. */
  async writeHistory(): Promise<Observation> {
    for (const from of [0, 40, 65]) {
      await this.#node.end('SIGTERM');
      await this.#node.launch().ready();
      if (from === 0) await this.create();
      await this.write(from, from === 0 ? 40 : from + 25);
    }
    await this.deleteBelow(30);
    const observation = await this.observe();
    await this.#node.end('SIGTERM');
    return observation;
  }

  /** Sends each batch until it is acknowledged. Throws unless it then has the offset of its sequence number. */
  async write(from: number, upTo: number, partition = 0): Promise<void> {
    for (let sequence = from; sequence < upTo; sequence++) {
      const { errorCode, baseOffset } = await until(`batch ${sequence} is acknowledged`, async () => {
        const response = await this.send(sequence, partition);
        return (response.errorCode === Errors.NONE || !errorInfo(response.errorCode).retriable) && response;
      });
      if (errorCode !== Errors.NONE) throw new Error(`batch ${sequence} failed with ${errorInfo(errorCode).name}`);
      if (baseOffset !== sequence) throw new Error(`batch ${sequence} has offset ${baseOffset}`);
    }
  }

  async send(sequence: number, partition = 0): Promise<{ readonly errorCode: ErrorCode; readonly baseOffset: number }> {
    const value = Buffer.from(`${sequence} `.padEnd(partition === 0 ? VALUE_BYTES : 0, '.'));
    const batch = encodeBatch({
      records: [{ timestamp: timeOf(sequence), value }],
      ...PRODUCER,
      baseSequence: sequence,
    });
    const topicData = [{ name: ProbedTopic.NAME, partitionData: [{ index: partition, records: batch }] }];
    const request = { acks: -1, timeoutMs: 2000, topicData };
    const { responses } = await this.#converse((node) => node.request('produce', request as never, PRODUCE_VERSION));
    const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
    return { errorCode: errorCode as ErrorCode, baseOffset };
  }

  async deleteBelow(offset: number): Promise<void> {
    const request = {
      topics: [{ name: ProbedTopic.NAME, partitions: [{ partitionIndex: 0, offset }] }],
      timeoutMs: 30_000,
    };
    const { topics } = await this.#converse((node) => node.request('deleteRecords', request));
    const { errorCode, lowWatermark } = topics[0]!.partitions[0]!;
    if (lowWatermark !== offset) throw new Error(`DeleteRecords failed with ${errorInfo(errorCode as ErrorCode).name}`);
  }

  observe(): Promise<Observation> {
    return this.#converse(async (node) => {
      const records: string[] = [];
      const byTime: number[] = [];
      const byEpoch: string[] = [];
      let lastEpoch = -1;
      for (let partition = 0; partition < ProbedTopic.PARTITIONS; partition++) {
        for (const batch of await readBatches(node, partition)) {
          const [record] = decodeBatch(batch, 0);
          records.push(`${partition}:${record!.offset}:${leaderEpochOf(batch)}:${crc32c(record!.value!)}`);
          if (partition > 0) continue;
          byTime.push(await offsetAt(node, 0, record!.timestamp));
          lastEpoch = leaderEpochOf(batch);
        }
      }
      for (let leaderEpoch = 0; leaderEpoch <= lastEpoch; leaderEpoch++) {
        const request = { topics: [{ topic: ProbedTopic.NAME, partitions: [{ partition: 0, leaderEpoch }] }] };
        const end = (await node.request('offsetForLeaderEpoch', request)).topics[0]!.partitions[0]!;
        byEpoch.push(`${end.errorCode}:${end.leaderEpoch}:${end.endOffset}`);
      }
      return { records, byTime, byEpoch };
    });
  }

  async #converse<Result>(work: (node: KafkaConversation) => Promise<Result>): Promise<Result> {
    const node = await KafkaConversation.open(this.#node.port);
    return await work(node).finally(() => node.close());
  }
}

function timeOf(sequence: number): Timestamp {
  return (FIRST_TIME + 1000 * sequence) as Timestamp;
}

async function offsetAt(node: KafkaConversation, partitionIndex: number, timestamp: number): Promise<number> {
  const topics = [{ name: ProbedTopic.NAME, partitions: [{ partitionIndex, timestamp }] }];
  const { offset } = await until(`partition ${partitionIndex} responds to ListOffsets`, async () => {
    const response = await node.request('listOffsets', { replicaId: -1, isolationLevel: 0, topics, timeoutMs: 5000 });
    const found = response.topics[0]!.partitions[0]!;
    return found.errorCode === Errors.NONE && found;
  });
  return offset;
}

async function readBatches(node: KafkaConversation, partition: number): Promise<Buffer[]> {
  const batches: Buffer[] = [];
  const [start, end] = [await offsetAt(node, partition, -2), await offsetAt(node, partition, -1)];
  while (start + batches.length < end) {
    const partitions = [{ partition, fetchOffset: start + batches.length, partitionMaxBytes: BYTES_MAX }];
    const topics = [{ topic: ProbedTopic.NAME, partitions }];
    const request = { maxWaitMs: 30_000, minBytes: 1, maxBytes: BYTES_MAX, topics, forgottenTopicsData: [] };
    const { records } = (await node.request('fetch', request as never, FETCH_VERSION)).responses[0]!.partitions[0]!;
    if (!records?.length) throw new Error(`partition ${partition} serves no record at ${start + batches.length}`);
    for (const batch of splitBatches(records as Buffer)) batches.push(batch);
  }
  return batches;
}
