import type { Instant } from '@moldau/core';
import { BrokerLink } from '../cluster/broker-link.ts';

import type { PartitionReader } from './partition-reader.ts';

export interface InFlightFetch {
  readonly readers: readonly PartitionReader[];
  /** For each reader, the key that identifies its partition in the response. */
  readonly keys: readonly string[];
  readonly sentAt: Instant;
}

/** The fetches on one stream to a leader. */
export class FetchLink extends BrokerLink<InFlightFetch> {
  isBackpressured = false;

  get isAwaited(): boolean {
    return [...this.requests].some(([correlation, { readers }]) =>
      readers.some((reader) => reader.awaits(correlation)),
    );
  }
}
