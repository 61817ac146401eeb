import { Errors, type Uuid, uuidFromBytes } from '@moldau/core';
import type { KafkaConnection } from '@moldau/kafka-client';
import type { messages } from '@moldau/rpc';
import { partitionRecords, throttleOf } from '@moldau/translation';
import type { Lease } from './connection-pool.ts';
import type { LocalStream, StreamServer } from './local-stream.ts';
import type { TransportParts } from './transport-parts.ts';

type FetchRequest = messages.client.FetchRequest;
type FetchResponse = messages.client.FetchResponse;

/** The partitions that one of the SDK's requests wants from one topic. */
interface WantedTopic {
  readonly topicId: Uuid;
  /** Empty if the broker takes ids, and undefined if the topic was deleted. */
  readonly topic: string | undefined;
  readonly fetches: FetchRequest['partitions'];
}

const LAST_FETCHED_EPOCH_FROM = 12;
const TOPIC_IDS_FROM = 13;
/** Keeps a response below the limit of a connection. */
const FETCH_BYTES_MAX = 100 * 1024 * 1024;
/** A short poll waits for this part of `fetch.max.wait.ms`, which is 10 ms by default. */
const SHORT_POLL_PART = 1 / 50;
const SHORT_POLL_MS_MAX = 100;
const NO_RECORDS: Buffer = Buffer.alloc(0);

/**
 * Serves `Data.Fetch` on at most two connections, because providers limit them. The SDK's waiting requests share one
 * Fetch request. Kafka cannot add partitions to a long poll, so those that become ready meanwhile get short polls on a
 * second connection (KT5). Nothing is sent during a short poll, so all partitions meet again in the next long one.
 */
export class FetchStream implements StreamServer<FetchRequest> {
  readonly #parts: TransportParts;
  readonly #address: string;
  readonly #stream: LocalStream<FetchResponse>;
  readonly #polls = new Map<'long' | 'short', Lease>();
  /** The newest is first. */
  #waiting: FetchRequest[] = [];
  #isDelivering = false;
  #hasEnded = false;

  constructor(parts: TransportParts, address: string, stream: LocalStream<FetchResponse>) {
    this.#parts = parts;
    this.#address = address;
    this.#stream = stream;
  }

  message(request: FetchRequest): boolean {
    this.#waiting.unshift(request);
    if (!this.#isDelivering) this.#poll();
    return true;
  }

  ended(): void {
    this.#hasEnded = true;
    if (this.#polls.size === 0 && !this.#isDelivering) this.#stream.close({ kind: 'ok' });
  }

  closed(): void {
    for (const lease of this.#polls.values()) lease.discard();
    this.#polls.clear();
    this.#waiting = [];
  }

  #poll(): void {
    while (this.#waiting.length > 0 && !this.#polls.has('short')) {
      const kind = this.#polls.has('long') ? 'short' : 'long';
      const requests = this.#takeCompatible();
      const longMs = Math.min(...requests.map(({ maxWaitMs }) => maxWaitMs)); // bounded: a few fetches of the SDK
      const waitMs = kind === 'long' ? longMs : Math.min(Math.ceil(longMs * SHORT_POLL_PART), SHORT_POLL_MS_MAX);
      const lease = this.#parts.pool.lease(this.#address, 'exclusive');
      this.#polls.set(kind, lease);
      lease.connection
        .then((connection) => this.#fetch(connection, requests, waitMs))
        .then((responses) => {
          // Kafka reads nothing from a throttled connection, so the next call must not get it.
          if (this.#polls.delete(kind)) (responses[0]!.throttle === undefined ? lease.release : lease.discard)();
          this.#deliver(responses);
        }, this.#stream.fail);
    }
  }

  /** Takes the requests that can share a Fetch request. After a seek, two of them may name the same partition. */
  #takeCompatible(): FetchRequest[] {
    const [first] = this.#waiting;
    if (this.#waiting.length === 1) return this.#waiting.splice(0);
    const taken = new Set<string>();
    const { now = [], later = [] } = Object.groupBy(this.#waiting, ({ partitions, rack, minBytes }) => {
      const keys = partitions.map(({ topicId, partition }) => `${topicId.toString('latin1')}${partition}`);
      if (rack !== first!.rack || minBytes !== first!.minBytes || keys.some((key) => taken.has(key))) return 'later';
      for (const key of keys) taken.add(key);
      return 'now';
    });
    this.#waiting = later;
    return now;
  }

  /**
   * The SDK follows each response with its next request, and the broker serves partitions in order until the response is
   * full. So the largest response is delivered first, which puts the partitions that got the least in front.
   */
  #deliver(responses: readonly FetchResponse[]): void {
    const leastFirst = responses.toSorted((one, other) => bytesOf(one) - bytesOf(other));
    this.#isDelivering = true;
    for (const response of leastFirst.reverse()) this.#stream.send(response);
    this.#isDelivering = false;
    this.#poll();
    if (this.#hasEnded) this.ended();
  }

  async #fetch(connection: KafkaConnection, requests: FetchRequest[], maxWaitMs: number): Promise<FetchResponse[]> {
    const { minBytes, readCommitted, rack, client } = requests[0]!;
    const version = connection.versionOf('fetch') ?? 0;
    const hasIds = version >= TOPIC_IDS_FROM;
    const wanted = requests.map(({ partitions }) =>
      runsOf(partitions).map((fetches): WantedTopic => {
        const topicId = uuidFromBytes(fetches[0]!.topicId);
        return { topicId, topic: hasIds ? '' : this.#parts.topics.nameOf(topicId), fetches };
      }),
    );
    const allowedBytes = requests.reduce((sum, { maxBytes }) => sum + maxBytes, 0);
    const kafkaRequest = {
      maxWaitMs,
      minBytes,
      maxBytes: Math.min(allowedBytes, FETCH_BYTES_MAX),
      isolationLevel: readCommitted ? 1 : 0,
      topics: wanted.flat().flatMap((topic) => fetchedTopic(topic, version)),
      rackId: rack,
    };
    const timeoutMs = maxWaitMs + this.#parts.options.settings.requestTimeoutMs;
    const response = await connection.request('fetch', kafkaRequest, { timeoutMs, clientId: client?.id });
    const results = new Map(
      response.responses.flatMap(({ topicId, topic, partitions }) =>
        partitions.map((result) => [`${hasIds ? topicId : topic} ${result.partitionIndex}`, result] as const),
      ),
    );
    const partitionsOf = ({ topicId, topic, fetches }: WantedTopic) =>
      fetches.flatMap(({ topicId: id, partition: partitionIndex }) => {
        const errorCode = topic === undefined ? Errors.UNKNOWN_TOPIC_ID : response.errorCode;
        if (errorCode !== Errors.NONE) {
          const failed = { partitionIndex, errorCode, highWatermark: -1, abortedTransactions: null, records: null };
          return partitionRecords(id, failed, NO_RECORDS);
        }
        const result = results.get(`${hasIds ? topicId : topic} ${partitionIndex}`);
        return result === undefined ? [] : partitionRecords(id, result, result.records ?? NO_RECORDS);
      });
    const throttle = throttleOf(response.throttleTimeMs);
    return requests.map(({ correlation }, index) => {
      return { correlation, partitions: wanted[index]!.flatMap(partitionsOf), throttle, newestBroker: undefined };
    });
  }
}

/**
 * Groups only consecutive partitions of a topic, as the Java client does (KIP-74). The broker serves them in order, so one
 * empty partition would otherwise keep its whole topic in front, and starve the other topics.
 */
function runsOf(partitions: FetchRequest['partitions']): FetchRequest['partitions'][] {
  const runs: FetchRequest['partitions'][number][][] = [];
  for (const partition of partitions)
    if (runs.at(-1)?.[0]?.topicId.equals(partition.topicId)) runs.at(-1)!.push(partition);
    else runs.push([partition]);
  return runs;
}

function fetchedTopic({ topic, topicId, fetches }: WantedTopic, version: number) {
  if (topic === undefined) return [];
  const partitions = fetches.map(({ partition, leaderEpoch, fetchOffset, lastFetchedEpoch, maxBytes }) => ({
    partition,
    currentLeaderEpoch: leaderEpoch,
    fetchOffset,
    lastFetchedEpoch: version >= LAST_FETCHED_EPOCH_FROM ? lastFetchedEpoch : -1,
    partitionMaxBytes: maxBytes,
  }));
  return [{ topic, topicId, partitions }];
}

function bytesOf({ partitions }: FetchResponse): number {
  return partitions.reduce((sum, { records }) => sum + records.length, 0);
}
