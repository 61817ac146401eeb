import type { Instant } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { BrokerLink } from '../cluster/broker-link.ts';

import type { Acknowledgement } from './acknowledgement.ts';
import type { QueuePartition } from './queue-partition.ts';

/** The acknowledgements that travel as one range. */
export interface SentRange {
  readonly partition: QueuePartition;
  readonly acknowledgements: readonly Acknowledgement[];
}

export interface SentRequest {
  readonly ranges: readonly SentRange[];
  readonly sentAt: Instant;
  /** Whether the request stops deliveries or returns records. A suspect record and `close` wait for its response. */
  readonly isBarrier: boolean;
}

/** A worker's stream to one leader, with what it has last sent there. */
export class QueueLink extends BrokerLink<SentRequest> {
  /** The partitions that the broker should deliver from. */
  partitions: readonly QueuePartition[] = [];
  /** Identifies the list that the broker has. Undefined after it has dropped a partition from it. */
  listed: string | undefined = '';
  /** The number of offsets that the broker may deliver on this stream in total, and the number that have arrived. */
  deliveryLimit = 0;
  received = 0;
  holdsSuspect = false;
  /** The partitions in which so many records wait that the broker delivers no new ones. */
  atWaitingLimit: readonly messages.client.ConsumedPartition[] = [];
  /** Whether the broker has a backlog. */
  more = false;
  isNew = true;
  /** The group's settings as this broker knows them. */
  settings: messages.client.QueueSettings | undefined;
  /** Whether the broker has confirmed, since the current loop began, that the settings suit the loop. */
  hasSettings = false;
  /** Since when the broker has known no dead-letter topic, although the loop needs one. */
  unfitSince: Instant | undefined;
  /** When the broker last sent anything. Undefined until it has. */
  heardAt: Instant | undefined;
  /** When the worker has sent an empty request since then. */
  pingedAt: Instant | undefined;

  get credit(): number {
    return Math.max(this.deliveryLimit - this.received, 0);
  }

  override get waitingSince(): Instant | undefined {
    return this.pingedAt === undefined ? undefined : (Math.max(this.pingedAt, this.throttledUntil) as Instant);
  }

  get hasBarrier(): boolean {
    return this.requests.values().some(({ isBarrier }) => isBarrier);
  }
}
