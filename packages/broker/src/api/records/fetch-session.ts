import { Errors, type Instant, NO_OFFSET } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import type { RequestedTopic } from '../requested-topic.ts';
import { type FetchedPartition, type RequestedPartition, topicKey } from './requested-partitions.ts';

type Forgotten = RequestOf<'fetch'>['forgottenTopicsData'];

/** A partition as the client last asked for it, and what the client was last told of it. */
interface CachedPartition extends RequestedPartition {
  params: RequestedPartition['params'];
  highWatermark: number;
  logStartOffset: number;
}

const FIRST_EPOCH = 1;
const LAST_EPOCH = 2 ** 31 - 1;

/** What one consumer reads, remembered so that it says and hears only what has changed (KIP-227). */
export class FetchSession {
  /** Positive: 0 means none. */
  readonly id: number;
  /** Else names; a session knows its topics by one of them for as long as it lives. */
  readonly usesTopicIds: boolean;
  readonly principal: string;
  readonly openedAt: Instant;
  usedAt: Instant;
  /** That the next request has to name. */
  epoch = FIRST_EPOCH;
  /** In the order in which they are read. */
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

  /** What a request says of partitions holds until another one says something else. */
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
   * Of the answers to all `partitions` those that the client does not know yet. Who had records is read last from now on,
   * or the first partitions would take all the room for ever.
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

/** Notes what the client is told. An error is always news, and so is what comes after it. */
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
