import { type ErrorCode, Errors, type Ports, sleep, type TopicId, type TopicPartition } from '@moldau/core';
import { KafkaClient, KafkaClientError } from '@moldau/kafka-client';
import { nextOffset, splitBatches } from '@moldau/records';

export interface FetchOptions {
  /** With it, no other topic of the same name serves the fetch. */
  readonly topicId?: TopicId;
  readonly isCommitted?: boolean;
  readonly lastFetchedEpoch?: number;
  readonly maxBytes?: number;
  readonly maxWaitMs?: number;
}

export interface Fetched {
  readonly error: ErrorCode;
  readonly batches: Buffer[];
  readonly logStartOffset: number;
  readonly highWatermark: number;
  readonly aborted: readonly { readonly producerId: number; readonly firstOffset: number }[];
  readonly divergesAt: number | undefined;
}

const RETRY_MS = 100;

/** Sends single requests of the Kafka protocol to the leader of a partition. It retries only until a leader responds. */
export class LeaderClient {
  readonly #ports: Ports;
  readonly #client: KafkaClient;

  constructor(ports: Ports, bootstrapServers: readonly string[]) {
    this.#ports = ports;
    this.#client = new KafkaClient(ports, { bootstrapServers });
  }

  async fetch(place: TopicPartition, fetchOffset: number, options: FetchOptions = {}): Promise<Fetched> {
    const { topicId, isCommitted = false, lastFetchedEpoch = -1, maxBytes = 1 << 20, maxWaitMs = 500 } = options;
    const partitions = [{ partition: place.partition, fetchOffset, lastFetchedEpoch, partitionMaxBytes: maxBytes }];
    const request = {
      maxWaitMs,
      minBytes: 1,
      maxBytes,
      isolationLevel: Number(isCommitted),
      wantsCompaction: true, // The checks compare whole logs, with their empty batches.
      topics: [{ topic: place.topic, ...(topicId && { topicId }), partitions }],
    };
    const found = await this.#send(place, async (connection) => {
      const { responses } = await connection.request('fetch', request, { maxVersion: topicId ? 13 : 12 });
      return responses[0]!.partitions[0]!;
    });
    const batches = splitBatches(Buffer.from((found.records as Buffer | null) ?? []));
    const divergesAt = found.divergingEpoch?.endOffset ?? -1;
    const { errorCode, logStartOffset, highWatermark, abortedTransactions } = found;
    return {
      error: errorCode as ErrorCode,
      batches,
      logStartOffset,
      highWatermark,
      aborted: abortedTransactions ?? [],
      divergesAt: divergesAt < 0 ? undefined : divergesAt,
    };
  }

  /** The batches from `from` up to `upTo`. It waits while the store fails, and throws on any other error. */
  async read(place: TopicPartition, from: number, upTo: number): Promise<Buffer[]> {
    let all: Buffer[] = [];
    for (let next = from; next < upTo;) {
      const { error, batches } = await this.fetch(place, next);
      if (error === Errors.KAFKA_STORAGE_ERROR) await sleep(this.#ports, RETRY_MS);
      else if (error !== Errors.NONE) throw new Error(`cannot read ${place.topic} at offset ${next}: error ${error}`);
      all = all.concat(batches.filter((batch) => nextOffset(batch) <= upTo));
      if (batches.length > 0) next = nextOffset(batches.at(-1)!);
    }
    return all;
  }

  produce(place: TopicPartition, records: Buffer) {
    const topicData = [{ name: place.topic, partitionData: [{ index: place.partition, records }] }];
    const request = { transactionalId: null, acks: -1, timeoutMs: 5000, topicData };
    return this.#send(place, async (connection) => {
      const { responses } = await connection.request('produce', request, { maxVersion: 11 });
      return responses[0]!.partitionResponses[0]!;
    });
  }

  listOffset(place: TopicPartition, timestamp: number) {
    const topics = [{ name: place.topic, partitions: [{ partitionIndex: place.partition, timestamp }] }];
    return this.#send(place, async (connection) => {
      const response = await connection.request('listOffsets', {
        replicaId: -1,
        isolationLevel: 0,
        topics,
        timeoutMs: 5000,
      });
      return response.topics[0]!.partitions[0]!;
    });
  }

  endOfEpoch(place: TopicPartition, leaderEpoch: number) {
    const topics = [{ topic: place.topic, partitions: [{ partition: place.partition, leaderEpoch }] }];
    return this.#send(
      place,
      async (connection) =>
        (await connection.request('offsetForLeaderEpoch', { replicaId: -1, topics })).topics[0]!.partitions[0]!,
    );
  }

  deleteRecords(place: TopicPartition, offset: number) {
    const topics = [{ name: place.topic, partitions: [{ partitionIndex: place.partition, offset }] }];
    return this.#send(
      place,
      async (connection) =>
        (await connection.request('deleteRecords', { topics, timeoutMs: 3000 })).topics[0]!.partitions[0]!,
    );
  }

  async #send<Result extends { readonly errorCode: number }>(
    { topic, partition }: TopicPartition,
    send: (connection: Awaited<ReturnType<KafkaClient['connect']>>) => Promise<Result>,
  ): Promise<Result> {
    for (let isStale = false; ; isStale = true) {
      try {
        if (isStale || this.#client.leaderOf(topic, partition) === undefined) await this.#client.metadata([topic]);
        const address = this.#client.leaderOf(topic, partition)?.address;
        const result = address === undefined ? undefined : await send(await this.#client.connect(address));
        if (result !== undefined && result.errorCode !== Errors.NOT_LEADER_OR_FOLLOWER) return result;
      } catch (error) {
        if (!(error instanceof KafkaClientError)) throw error;
      }
      await sleep(this.#ports, RETRY_MS);
    }
  }
}
