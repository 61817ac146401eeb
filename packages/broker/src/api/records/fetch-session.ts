import { Errors, INT32_MAX, type Instant, NO_OFFSET } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { type FetchedPartition, type RequestedPartition, topicKey } from './requested-partitions.ts';

type Forgotten = RequestOf<'fetch'>['forgottenTopicsData'];

/** A partition's latest fetch parameters, and the offsets last sent to the client. */
interface CachedPartition extends RequestedPartition {
  params: RequestedPartition['params'];
  idleResult: RequestedPartition['idleResult'];
  highWatermark: number;
  logStartOffset: number;
}

const FIRST_EPOCH = 1;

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
  /** The session's partitions, in the order in which a fetch reads them. A change replaces the array. */
  #partitions: CachedPartition[] = [];
  readonly #byTopic = new Map<string, Map<number, CachedPartition>>();

  constructor(id: number, usesTopicIds: boolean, now: Instant, principal = '') {
    this.id = id;
    this.principal = principal;
    this.usesTopicIds = usesTopicIds;
    this.openedAt = now;
    this.usedAt = now;
  }

  get size(): number {
    return this.#partitions.length;
  }

  get partitions(): readonly RequestedPartition[] {
    return this.#partitions;
  }

  /** Adds, updates and removes partitions. Those that the request does not mention keep their parameters. */
  update(requested: readonly RequestedPartition[], forgotten: Forgotten): void {
    const added: CachedPartition[] = [];
    for (const { topic, params } of requested) {
      const cached = this.#byTopic.get(topicKey(topic))?.get(params.partition);
      if (cached === undefined) added.push(this.#add(topic, params));
      else {
        cached.params = params;
        cached.target = undefined;
        cached.idleResult = undefined;
      }
    }
    if (added.length > 0) this.#partitions = this.#partitions.concat(added);
    if (forgotten.length > 0) this.#forget(forgotten);
  }

  #add(topic: RequestedPartition['topic'], params: RequestedPartition['params']): CachedPartition {
    const cached = {
      topic,
      params,
      target: undefined,
      idleResult: undefined,
      highWatermark: NO_OFFSET,
      logStartOffset: NO_OFFSET,
    };
    const ofTopic = this.#byTopic.get(topicKey(topic)) ?? new Map<number, CachedPartition>();
    this.#byTopic.set(topicKey(topic), ofTopic.set(params.partition, cached));
    return cached;
  }

  #forget(forgotten: Forgotten): void {
    for (const { topic: name, topicId, partitions } of forgotten) {
      const key = topicKey({ name, topicId });
      const ofTopic = this.#byTopic.get(key);
      for (const partition of partitions) ofTopic?.delete(partition);
      if (ofTopic?.size === 0) this.#byTopic.delete(key);
    }
    this.#partitions = this.#partitions.filter(({ topic, params }) =>
      this.#byTopic.get(topicKey(topic))?.has(params.partition),
    );
  }

  advance(now: Instant): void {
    this.usedAt = now;
    this.epoch = this.epoch === INT32_MAX ? FIRST_EPOCH : this.epoch + 1;
  }

  /**
   * Takes the results for `partitions`, in order, and returns those that have changed. A missing result counts as
   * unchanged. Partitions that returned records move to the end, so that the first ones cannot use up the size limit of
   * every fetch.
   */
  filterChanged(fetched: readonly (FetchedPartition | undefined)[]): FetchedPartition[] {
    const changed: FetchedPartition[] = [];
    const withoutRecords: CachedPartition[] = [];
    const withRecords: CachedPartition[] = [];
    for (let i = 0; i < this.#partitions.length; i++) {
      const partition = this.#partitions[i]!;
      const result = fetched[i];
      (result !== undefined && hasRecords(result.response) ? withRecords : withoutRecords).push(partition);
      if (result === undefined) continue;
      partition.idleResult = result.idleResult;
      if (mustRespond(partition, result.response)) changed.push(result);
    }
    if (withRecords.length > 0) this.#partitions = withoutRecords.concat(withRecords);
    return changed;
  }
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
