import type { Instant } from '@moldau/core';

export interface Connected {
  /** The stream's id. Ids are never reused, so late messages of an earlier stream can be ignored. */
  readonly connection: number;
  readonly node: number;
  readonly address: string;
}

/** The requests on one stream to a leader. The link is discarded when its stream ends. */
export class BrokerLink<Request extends { readonly sentAt: Instant } = { readonly sentAt: Instant }> {
  readonly connection: number;
  readonly node: number;
  readonly address: string;
  /** In-flight requests by correlation id, oldest first. */
  readonly requests = new Map<number, Request>();
  /** The broker throttles this client until then. */
  throttledUntil = 0 as Instant;

  constructor({ connection, node, address }: Connected) {
    this.connection = connection;
    this.node = node;
    this.address = address;
  }

  /** When the oldest in-flight request was sent, or when throttling ends if that is later. */
  get waitingSince(): Instant | undefined {
    for (const { sentAt } of this.requests.values()) return Math.max(sentAt, this.throttledUntil) as Instant;
    return undefined;
  }
}
