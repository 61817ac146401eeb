import { type ErrorCode, Errors, type TopicId } from '@moldau/core';
import type { ImageDelta } from '@moldau/metadata';

/** These errors redirect a client to another broker, and are not counted as failures. */
const redirectErrors: ReadonlySet<ErrorCode> = new Set([
  Errors.NOT_LEADER_OR_FOLLOWER,
  Errors.UNKNOWN_TOPIC_OR_PARTITION,
  Errors.FENCED_LEADER_EPOCH,
  Errors.UNKNOWN_LEADER_EPOCH,
]);

/** Produce and fetch counters. Bytes are those of record batches. As in Kafka, a request counts once per partition. */
export class TrafficCounts {
  bytesIn = 0;
  bytesOut = 0;
  recordsIn = 0;
  /** Computed from offsets, so records that compaction has removed are included. */
  recordsOut = 0;
  produces = 0;
  fetches = 0;
  failedProduces = 0;
  failedFetches = 0;
}

/** Counts what clients have produced and fetched since startup, in both protocols. Replication is not included. */
export class ClientTraffic extends TrafficCounts {
  readonly #topics = new Map<TopicId, TrafficCounts>();
  readonly #exists: (topicId: TopicId) => boolean;

  constructor(exists: (topicId: TopicId) => boolean) {
    super();
    this.#exists = exists;
  }

  /** The counts of the topics that clients have used here. Only existing topics are tracked, which bounds the map. */
  get topics(): ReadonlyMap<TopicId, TrafficCounts> {
    return this.#topics;
  }

  produced(topicId: TopicId, bytes: number, records: number): void {
    this.produces++;
    this.bytesIn += bytes;
    this.recordsIn += records;
    const topic = this.#of(topicId);
    if (topic === undefined) return;
    topic.produces++;
    topic.bytesIn += bytes;
    topic.recordsIn += records;
  }

  fetched(topicId: TopicId, bytes: number, offsets: number): void {
    const records = bytes > 0 ? offsets : 0;
    this.fetches++;
    this.bytesOut += bytes;
    this.recordsOut += records;
    const topic = this.#of(topicId);
    if (topic === undefined) return;
    topic.fetches++;
    topic.bytesOut += bytes;
    topic.recordsOut += records;
  }

  produceFailed(topicId: TopicId, error: ErrorCode): void {
    if (redirectErrors.has(error)) return;
    this.produced(topicId, 0, 0);
    this.failedProduces++;
    const topic = this.#topics.get(topicId);
    if (topic !== undefined) topic.failedProduces++;
  }

  fetchFailed(topicId: TopicId, error: ErrorCode): void {
    if (redirectErrors.has(error)) return;
    this.fetched(topicId, 0, 0);
    this.failedFetches++;
    const topic = this.#topics.get(topicId);
    if (topic !== undefined) topic.failedFetches++;
  }

  imageChanged({ topics }: ImageDelta): void {
    for (const [topicId, { after }] of topics) if (after === undefined) this.#topics.delete(topicId);
  }

  #of(topicId: TopicId): TrafficCounts | undefined {
    const known = this.#topics.get(topicId);
    if (known !== undefined || !this.#exists(topicId)) return known;
    const counts = new TrafficCounts();
    this.#topics.set(topicId, counts);
    return counts;
  }
}
