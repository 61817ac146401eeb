import { Errors, uuidFromBytes } from '@moldau/core';
import type { KafkaConnection } from '@moldau/kafka-client';
import type { messages } from '@moldau/rpc';
import { partitionRecords, throttleOf } from '@moldau/translation';
import type { Lease } from './connection-pool.ts';
import type { LocalStream, StreamServer } from './local-stream.ts';
import type { TransportParts } from './transport-parts.ts';

type FetchRequest = messages.client.FetchRequest;
type FetchResponse = messages.client.FetchResponse;

const LAST_FETCHED_EPOCH_FROM = 12;
const TOPIC_IDS_FROM = 13;
/** Keeps a response below the limit of a connection. */
const FETCH_BYTES_MAX = 100 * 1024 * 1024;
const NO_RECORDS: Buffer = Buffer.alloc(0);

/** Serves `Data.Fetch`. Each concurrent fetch has its own connection, because it may wait for records (KT5). */
export class FetchStream implements StreamServer<FetchRequest> {
  readonly #parts: TransportParts;
  readonly #address: string;
  readonly #stream: LocalStream<FetchResponse>;
  readonly #leases = new Set<Lease>();
  #hasEnded = false;

  constructor(parts: TransportParts, address: string, stream: LocalStream<FetchResponse>) {
    this.#parts = parts;
    this.#address = address;
    this.#stream = stream;
  }

  message(request: FetchRequest): boolean {
    const lease = this.#parts.pool.lease(this.#address, 'exclusive');
    this.#leases.add(lease);
    lease.connection
      .then((connection) => this.#fetch(connection, request))
      .then((response) => {
        // Kafka reads nothing from a throttled connection, so the next call must not get it.
        if (this.#leases.delete(lease)) (response.throttle === undefined ? lease.release : lease.discard)();
        this.#stream.send(response);
        if (this.#hasEnded) this.ended();
      }, this.#stream.fail);
    return true;
  }

  ended(): void {
    this.#hasEnded = true;
    if (this.#leases.size === 0) this.#stream.close({ kind: 'ok' });
  }

  closed(): void {
    for (const lease of this.#leases) lease.discard();
    this.#leases.clear();
  }

  async #fetch(connection: KafkaConnection, request: FetchRequest): Promise<FetchResponse> {
    const { correlation, maxWaitMs, minBytes } = request;
    const version = connection.versionOf('fetch') ?? 0;
    const hasIds = version >= TOPIC_IDS_FROM;
    const wanted = Array.from(
      Map.groupBy(request.partitions, ({ topicId }) => uuidFromBytes(topicId)),
      ([topicId, fetches]) => ({
        topicId,
        topic: hasIds ? '' : this.#parts.topics.nameOf(topicId),
        fetches,
        partitions: fetches.map(({ partition, leaderEpoch, fetchOffset, lastFetchedEpoch, maxBytes }) => ({
          partition,
          currentLeaderEpoch: leaderEpoch,
          fetchOffset,
          lastFetchedEpoch: version >= LAST_FETCHED_EPOCH_FROM ? lastFetchedEpoch : -1,
          partitionMaxBytes: maxBytes,
        })),
      }),
    );
    const kafkaRequest = {
      maxWaitMs,
      minBytes,
      maxBytes: Math.min(request.maxBytes, FETCH_BYTES_MAX),
      isolationLevel: request.readCommitted ? 1 : 0,
      topics: wanted.flatMap(({ topic, topicId, partitions }) =>
        topic === undefined ? [] : { topic, topicId, partitions },
      ),
      rackId: request.rack,
    };
    const timeoutMs = maxWaitMs + this.#parts.options.settings.requestTimeoutMs;
    const response = await connection.request('fetch', kafkaRequest, { timeoutMs, clientId: request.client?.id });
    const results = Map.groupBy(response.responses, ({ topicId, topic }) => (hasIds ? topicId : topic));
    const partitions = wanted.flatMap(({ topicId, topic, fetches }) => {
      const id = fetches[0]!.topicId;
      const errorCode = topic === undefined ? Errors.UNKNOWN_TOPIC_ID : response.errorCode;
      if (errorCode !== Errors.NONE)
        return fetches.map(({ partition: partitionIndex }) => {
          const failed = { partitionIndex, errorCode, highWatermark: -1, abortedTransactions: null, records: null };
          return partitionRecords(id, failed, NO_RECORDS);
        });
      const fetched = results.get(hasIds ? topicId : topic!)?.flatMap((result) => result.partitions) ?? [];
      return fetched.map((result) => partitionRecords(id, result, result.records ?? NO_RECORDS));
    });
    return { correlation, partitions, throttle: throttleOf(response.throttleTimeMs), newestBroker: undefined };
  }
}
