import { Errors, type Instant, NO_OFFSET } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import type { RequestedTopic } from '../requested-topic.ts';
import { type FetchedPartition, type RequestedPartition, topicKey } from './requested-partitions.ts';

type Forgotten = RequestOf<'fetch'>['forgottenTopicsData'];

/** A partition's latest fetch parameters, and the offsets last sent to the client. */
interface CachedPartition extends RequestedPartition {
  params: RequestedPartition['params'];
  highWatermark: number;
  logStartOffset: number;
}

const FIRST_EPOCH = 1;
const LAST_EPOCH = 2 ** 31 - 1;

/** Caches a consumer's partitions, so that fetch requests and responses contain only what has changed (KIP-227). */
export class FetchSession {
  /** The session id. It is always positive, because 0 means no session. */
  readonly id: number;
  /** A session identifies topics either by id or by name for its whole lifetime. */
  readonly usesTopicIds: boolean;
  readonly principal: string;
  readonly openedAt: Instant;
  usedAt: Instant;
  /** The epoch that the next request must have. */
  epoch = FIRST_EPOCH;
  /** The session's partitions, in the order in which a fetch reads them. */
  readonly #partitions = new Map<string, CachedPartition>();

  constructor(id: number, usesTopicIds: boolean, now: Instant, principal = '') {
    this.id = id;
    this.principal = principal;
    this.usesTopicIds = usesTopicIds;
    this.openedAt = now;
    this.usedAt = now;
  }

  get size(): number {
    return this.#partitions.size;
  }

  get partitions(): readonly RequestedPartition[] {
    return [...this.#partitions.values()];
  }

  /** Adds, updates and removes partitions. Those that the request does not mention keep their parameters. */
  update(requested: readonly RequestedPartition[], forgotten: Forgotten): void {
    for (const partition of requested) {
      const key = partitionKey(partition.topic, partition.params.partition);
      const cached = this.#partitions.get(key);
      if (cached !== undefined) cached.params = partition.params;
      else this.#partitions.set(key, { ...partition, highWatermark: NO_OFFSET, logStartOffset: NO_OFFSET });
    }
    for (const { topic: name, topicId, partitions } of forgotten) {
      for (const partition of partitions) this.#partitions.delete(partitionKey({ name, topicId }, partition));
    }
  }

  advance(now: Instant): void {
    this.usedAt = now;
    this.epoch = this.epoch === LAST_EPOCH ? FIRST_EPOCH : this.epoch + 1;
  }

  /**
   * Takes the results for all `partitions`, in order, and returns those that have changed. Partitions that returned
   * records move to the end, so that the first ones cannot use up the size limit of every fetch.
   */
  filterChanged(fetched: readonly FetchedPartition[]): FetchedPartition[] {
    const partitions = [...this.#partitions];
    return fetched.filter(({ response }, i) => {
      const [key, partition] = partitions[i]!;
      if (hasRecords(response)) {
        this.#partitions.delete(key);
        this.#partitions.set(key, partition);
      }
      return mustRespond(partition, response);
    });
  }
}

function partitionKey(topic: RequestedTopic, partition: number): string {
  return `${topicKey(topic)}:${partition}`;
}

/**
 * Whether an incremental response must include the partition: it has records, new offsets, a redirect or an error, or
 * it had an error last time. Also stores the offsets in `cached` for the next comparison.
 */
function mustRespond(cached: CachedPartition, response: FetchedPartition['response']): boolean {
  const { errorCode, highWatermark, logStartOffset = NO_OFFSET, divergingEpoch, preferredReadReplica } = response;
  const isSame = highWatermark === cached.highWatermark && logStartOffset === cached.logStartOffset;
  cached.highWatermark = errorCode === Errors.NONE ? highWatermark : NO_OFFSET;
  cached.logStartOffset = logStartOffset;
  const isRedirect = divergingEpoch !== undefined || preferredReadReplica !== undefined;
  return !isSame || errorCode !== Errors.NONE || isRedirect || hasRecords(response);
}

function hasRecords({ records }: FetchedPartition['response']): boolean {
  return records !== null && records.length > 0;
}
