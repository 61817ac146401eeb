import type { ClientConfiguration } from '@moldau/core';
import { FETCHES_MAX, type FetchLink } from './fetch-link.ts';
import type { MemoryBudget } from './memory-budget.ts';
import type { PartitionReader } from './partition-reader.ts';

/** The memory for fetched batches holds this many responses, so that some are in flight while others are read. */
const RESPONSES = 8;
/** It is divided among at most this many partitions at once, because smaller reads cost the broker more per byte. */
const PARTITIONS_MAX = 128;
/** The fetches that wait for new records reserve nothing. Together they request this fraction of the memory. */
const WAITING_FRACTION = 1 / 4;

export interface FetchSize {
  readonly maxBytes: number;
  /** What the fetch holds of the budget until its response arrives. */
  readonly reservedBytes: number;
}

/** Decides whether the memory budget admits another fetch, and how much that may request. */
export class FetchSizes {
  readonly #configuration: ClientConfiguration;
  readonly #budget: MemoryBudget;
  readonly #links: Iterable<FetchLink>;
  #largestBatch = 1;

  constructor(configuration: ClientConfiguration, budget: MemoryBudget, links: Iterable<FetchLink>) {
    this.#configuration = configuration;
    this.#budget = budget;
    this.#links = links;
  }

  /** `spare`: even partitions that are set aside may be fetched. `tight`: only the others may. `full`: none may. */
  get room(): 'spare' | 'tight' | 'full' {
    const limit = this.#budget.limits.fetched;
    let used = this.#budget.fetched.bytes;
    for (const link of this.#links) used += link.reservedBytes;
    if (used <= limit / 2) return 'spare';
    return used <= limit - limit / RESPONSES ? 'tight' : 'full';
  }

  /** Notes the size of a batch that a broker has sent, or has begun to send. */
  noteBatch(bytes: number): void {
    this.#largestBatch = Math.max(this.#largestBatch, bytes);
  }

  /**
   * How much to fetch of each of so many partitions. A partition is fetched again before its buffer is empty, so it holds
   * up to twice that. The size is a multiple of a batch, because Kafka fills the rest with a part of the next one.
   */
  partitionBytes(partitions: number): number {
    const configured = this.#configuration['max.partition.fetch.bytes'];
    const share = this.#budget.limits.fetched / Math.min(2 * partitions, PARTITIONS_MAX);
    if (share >= configured) return configured;
    return Math.min(Math.max(Math.floor(share / this.#largestBatch), 1) * this.#largestBatch, configured);
  }

  /** Returns undefined if this broker has reserved its part, so that one which does not respond cannot block the others. */
  next(link: FetchLink, readers: readonly PartitionReader[], partitionBytes: number): FetchSize | undefined {
    const { 'fetch.max.bytes': configured, 'fetch.min.bytes': minBytes } = this.#configuration;
    const limit = this.#budget.limits.fetched;
    const linkLimit = limit / [...this.#links].length;
    const maxBytes = Math.min(Math.ceil(limit / RESPONSES), configured);
    if (!readers.some(({ isBehind }) => isBehind)) {
      const waitingBytes = Math.max(Math.ceil((linkLimit * WAITING_FRACTION) / FETCHES_MAX), minBytes);
      return { maxBytes: Math.min(waitingBytes, maxBytes), reservedBytes: 0 };
    }
    if (link.reservedBytes >= linkLimit) return undefined;
    return { maxBytes, reservedBytes: Math.min(readers.length * partitionBytes, maxBytes) };
  }
}
