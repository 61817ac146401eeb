import type { Instant } from '@moldau/core';
import type { BrokerLinkState, Connected } from '../cluster/broker-connections.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProducerBatch } from './producer-batch.ts';

/** One attempt to send a batch. */
export interface BatchAttempt {
  readonly partition: PartitionQueue;
  readonly batch: ProducerBatch;
  /** The value of `batch.attempts` when it was sent. */
  readonly attempt: number;
  readonly bytes: number;
}

export interface InFlightProduce {
  readonly batches: readonly BatchAttempt[];
  readonly sentAt: Instant;
}

export interface ProduceLinkLimits {
  readonly requestsMax: number;
  readonly requestBytesMax: number;
}

/** The Produce requests on one stream to a leader. The link is discarded when its stream ends. */
export class ProduceLink implements BrokerLinkState {
  readonly connection: number;
  readonly node: number;
  readonly address: string;
  /** In-flight requests by correlation id, oldest first. */
  readonly requests = new Map<number, InFlightProduce>();
  /** The stream's send buffer is full. */
  isBackpressured = false;
  /** The broker throttles this client until then. */
  throttledUntil = 0 as Instant;
  readonly #limits: ProduceLinkLimits;
  readonly #send: (link: ProduceLink, batches: BatchAttempt[]) => void;
  #draft: BatchAttempt[] = [];
  #draftBytes = 0;

  constructor(
    { connection, node, address }: Connected,
    limits: ProduceLinkLimits,
    send: (link: ProduceLink, batches: BatchAttempt[]) => void,
  ) {
    this.connection = connection;
    this.node = node;
    this.address = address;
    this.#limits = limits;
    this.#send = send;
  }

  get waitingSince(): Instant | undefined {
    for (const { sentAt } of this.requests.values()) return Math.max(sentAt, this.throttledUntil) as Instant;
    return undefined;
  }

  /**
   * Whether a batch of this size can be sent now. First sends the request being built if the batch would not fit into
   * it.
   */
  canSend(bytes: number): boolean {
    if (this.#draft.length > 0 && this.#draftBytes + bytes > this.#limits.requestBytesMax) this.flush();
    return !this.isBackpressured && this.requests.size < this.#limits.requestsMax;
  }

  add(sent: BatchAttempt): void {
    this.#draft.push(sent);
    this.#draftBytes += sent.bytes;
  }

  /** Sends the added batches as one request. */
  flush(): void {
    if (this.#draft.length === 0) return;
    const batches = this.#draft;
    this.#draft = [];
    this.#draftBytes = 0;
    this.#send(this, batches);
  }
}
