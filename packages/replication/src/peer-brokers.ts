import type { BrokerEpoch, Instant, NodeId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { ReplicaPeers } from './leader/leadership.ts';

/** What this broker knows of the incarnations of the others, from the image and from what they say themselves. */
export class PeerBrokers implements ReplicaPeers {
  readonly #image: ClusterImage;
  readonly #silenceMaxMs: number;
  readonly #onIncarnated: (id: NodeId, epoch: BrokerEpoch) => void;
  readonly #newest = new Map<NodeId, BrokerEpoch>();
  readonly #heard = new Map<NodeId, { readonly at: Instant; readonly by: object }>();

  constructor(image: ClusterImage, silenceMaxMs: number, onIncarnated: (id: NodeId, epoch: BrokerEpoch) => void) {
    this.#image = image;
    this.#silenceMaxMs = silenceMaxMs;
    this.#onIncarnated = onIncarnated;
  }

  eligible(id: NodeId, epoch: BrokerEpoch, now: Instant): boolean {
    const broker = this.#image.brokers.get(id);
    const isAlive = now - this.heardFrom(id) <= this.#silenceMaxMs;
    return isAlive && broker?.epoch === epoch && !broker.fenced && !broker.shuttingDown;
  }

  epochOf(id: NodeId): BrokerEpoch {
    return this.#image.brokers.get(id)?.epoch ?? (-1 as BrokerEpoch);
  }

  heardFrom(id: NodeId): Instant {
    return this.#heard.get(id)?.at ?? (Number.NEGATIVE_INFINITY as Instant);
  }

  /** Versions that list no features take gaps for damage. One that is away may come back with its next version, or as it was. */
  takesGaps(id: NodeId): boolean {
    return (this.#image.brokers.get(id)?.features.length ?? 0) > 0;
  }

  /** A sign of life from one incarnation, heard `by` a session. False: a newer one is known, so what this one says counts for nothing (P16). */
  seen(id: NodeId, epoch: BrokerEpoch, now: Instant, by: object): boolean {
    const registered = this.#image.brokers.get(id);
    if (registered !== undefined) this.registered(id, registered.epoch);
    if (epoch < (this.#newest.get(id) ?? epoch)) return false;
    this.registered(id, epoch);
    this.#heard.set(id, { at: now, by });
    return true;
  }

  /** Its fetch stream ended: alive again with the next. That one may have begun before the end of this was noticed. */
  silent(id: NodeId, by: object): void {
    if (this.#heard.get(id)?.by === by) this.#heard.delete(id);
  }

  registered(id: NodeId, epoch: BrokerEpoch): void {
    if (epoch <= (this.#newest.get(id) ?? -1)) return;
    this.#newest.set(id, epoch);
    this.#onIncarnated(id, epoch);
  }
}
