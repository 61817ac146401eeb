import type { BrokerEpoch, Instant, NodeId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { ReplicaPeers } from './leader/leadership.ts';

/** Tracks the incarnation and liveness of the other brokers, from the metadata image and from their fetch requests. */
export class PeerBrokers implements ReplicaPeers {
  readonly #image: ClusterImage;
  readonly #contactTimeoutMs: number;
  readonly #onEpochChange: (id: NodeId, epoch: BrokerEpoch) => void;
  readonly #newest = new Map<NodeId, BrokerEpoch>();
  readonly #contacts = new Map<NodeId, { readonly at: Instant; readonly by: object }>();

  constructor(image: ClusterImage, contactTimeoutMs: number, onEpochChange: (id: NodeId, epoch: BrokerEpoch) => void) {
    this.#image = image;
    this.#contactTimeoutMs = contactTimeoutMs;
    this.#onEpochChange = onEpochChange;
  }

  eligible(id: NodeId, epoch: BrokerEpoch, now: Instant): boolean {
    const broker = this.#image.brokers.get(id);
    const isAlive = now - this.lastContact(id) <= this.#contactTimeoutMs;
    return isAlive && broker?.epoch === epoch && !broker.fenced && !broker.shuttingDown;
  }

  epochOf(id: NodeId): BrokerEpoch {
    return this.#image.brokers.get(id)?.epoch ?? (-1 as BrokerEpoch);
  }

  lastContact(id: NodeId): Instant {
    return this.#contacts.get(id)?.at ?? (Number.NEGATIVE_INFINITY as Instant);
  }

  /**
   * Whether the broker's version accepts the offset gaps of a compacted log. Versions that register no features treat
   * gaps as corruption. A broker that is down may return with the same version, so its last registration applies.
   */
  takesGaps(id: NodeId): boolean {
    return (this.#image.brokers.get(id)?.features.length ?? 0) > 0;
  }

  /**
   * Records that the fetch session `by` received a request from the broker. Returns false if a newer incarnation is
   * known, in which case the request must be ignored (P16).
   */
  seen(id: NodeId, epoch: BrokerEpoch, now: Instant, by: object): boolean {
    const registered = this.#image.brokers.get(id);
    if (registered !== undefined) this.registered(id, registered.epoch);
    if (epoch < (this.#newest.get(id) ?? epoch)) return false;
    this.registered(id, epoch);
    this.#contacts.set(id, { at: now, by });
    return true;
  }

  /**
   * Marks the broker as unreachable when its fetch session ends, unless a newer session has already replaced that one.
   */
  disconnected(id: NodeId, by: object): void {
    if (this.#contacts.get(id)?.by === by) this.#contacts.delete(id);
  }

  registered(id: NodeId, epoch: BrokerEpoch): void {
    if (epoch <= (this.#newest.get(id) ?? -1)) return;
    this.#newest.set(id, epoch);
    this.#onEpochChange(id, epoch);
  }
}
