import type { Instant } from '@moldau/core';
import type { BrokerLinkState, Connected } from '../cluster/broker-connections.ts';
import type { PartitionReader } from './partition-reader.ts';

export interface InFlightFetch {
  readonly readers: readonly PartitionReader[];
  /** For each reader, the key that identifies its partition in the response. */
  readonly keys: readonly string[];
  readonly sentAt: Instant;
}

/** The fetches on one stream to a leader. */
export class FetchLink implements BrokerLinkState {
  readonly connection: number;
  readonly node: number;
  readonly address: string;
  /** In-flight requests by correlation id, oldest first. */
  readonly requests = new Map<number, InFlightFetch>();
  isBackpressured = false;
  /** The broker throttles this client until then. */
  throttledUntil = 0 as Instant;

  constructor({ connection, node, address }: Connected) {
    this.connection = connection;
    this.node = node;
    this.address = address;
  }

  get isAwaited(): boolean {
    return [...this.requests].some(([correlation, { readers }]) =>
      readers.some((reader) => reader.awaits(correlation)),
    );
  }

  get waitingSince(): Instant | undefined {
    for (const { sentAt } of this.requests.values()) return Math.max(sentAt, this.throttledUntil) as Instant;
    return undefined;
  }
}
