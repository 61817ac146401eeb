import type { Instant } from '@moldau/core';
import { BrokerLink } from '../cluster/broker-link.ts';
import type { PartitionReader } from './partition-reader.ts';

/** The maximum number of concurrent fetches per stream. Further partitions wait, and then share the next fetch. */
export const FETCHES_MAX = 8;

export interface InFlightFetch {
  readonly readers: readonly PartitionReader[];
  /** For each reader, the key that identifies its partition in the response. */
  readonly keys: readonly string[];
  readonly sentAt: Instant;
  readonly reservedBytes: number;
}

/** The fetches on one stream to a leader. */
export class FetchLink extends BrokerLink<InFlightFetch> {
  isBackpressured = false;
  /** The correlation id of the last fetch. The link with the lowest is the first to get memory for another. */
  lastFetch = 0;

  /** What the fetches in flight hold of the consumer's memory budget. */
  get reservedBytes(): number {
    let bytes = 0;
    for (const { reservedBytes } of this.requests.values()) bytes += reservedBytes;
    return bytes;
  }

  get isAwaited(): boolean {
    return [...this.requests].some(([correlation, { readers }]) =>
      readers.some((reader) => reader.awaits(correlation)),
    );
  }
}
