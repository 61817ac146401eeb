import type { Instant } from '@moldau/core';
import type { BrokerLinkState, Connected } from '../cluster/broker-connections.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProducerBatch } from './producer-batch.ts';

/** One batch on one journey. */
export interface Shipment {
  readonly partition: PartitionQueue;
  readonly batch: ProducerBatch;
  /** Which journey of the batch this is. */
  readonly attempt: number;
  readonly bytes: number;
}

export interface ProduceJourney {
  readonly shipments: readonly Shipment[];
  readonly sentAt: Instant;
}

export interface ProduceLinkLimits {
  readonly requestsMax: number;
  readonly requestBytesMax: number;
}

/** The requests on one stream to a leader. A stream that ends takes its link with it. */
export class ProduceLink implements BrokerLinkState {
  readonly connection: number;
  readonly node: number;
  readonly address: string;
  /** Unanswered requests by correlation, oldest first. */
  readonly requests = new Map<number, ProduceJourney>();
  /** The stream asked for a pause. */
  clogged = false;
  /** A quota makes the broker wait until then. */
  throttledUntil = 0 as Instant;
  readonly #limits: ProduceLinkLimits;
  readonly #send: (link: ProduceLink, shipments: Shipment[]) => void;
  #draft: Shipment[] = [];
  #draftBytes = 0;

  constructor(
    { connection, node, address }: Connected,
    limits: ProduceLinkLimits,
    send: (link: ProduceLink, shipments: Shipment[]) => void,
  ) {
    this.connection = connection;
    this.node = node;
    this.address = address;
    this.#limits = limits;
    this.#send = send;
  }

  get waitsSince(): Instant | undefined {
    for (const { sentAt } of this.requests.values()) return Math.max(sentAt, this.throttledUntil) as Instant;
    return undefined;
  }

  /** Whether another batch of this size may go now. */
  takes(bytes: number): boolean {
    if (this.#draft.length > 0 && this.#draftBytes + bytes > this.#limits.requestBytesMax) this.flush();
    return !this.clogged && this.requests.size < this.#limits.requestsMax;
  }

  add(shipment: Shipment): void {
    this.#draft.push(shipment);
    this.#draftBytes += shipment.bytes;
  }

  /** Sends what was added. */
  flush(): void {
    if (this.#draft.length === 0) return;
    const shipments = this.#draft;
    this.#draft = [];
    this.#draftBytes = 0;
    this.#send(this, shipments);
  }
}
