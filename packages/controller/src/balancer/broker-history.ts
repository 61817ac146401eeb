import { type Instant, instantAfter, MINUTE, type NodeId, SECOND } from '@moldau/core';
import type { BrokerRegistration, Changed, ClusterImage } from '@moldau/metadata';

/** How long a preferred replica must have been in sync before it leads again. */
const LEADER_RETURN_MS = 10 * SECOND;
/** A broker that is fenced again within this time is unreliable, and its delay doubles. */
const RELAPSE_MS = 10 * MINUTE;

interface History {
  /** When the broker was last fenced or unfenced, or its maintenance ended. */
  since: Instant;
  fencedAt: Instant | undefined;
  /** When the broker last reported a stalled disk (L3). */
  stalledAt: Instant | undefined;
  returnDelayMs: number;
}

/**
 * When brokers came and went, on this controller's monotonic clock. It is soft state, so a failover restarts every
 * timer (O4).
 */
export class BrokerHistory {
  readonly #brokers = new Map<NodeId, History>();
  readonly #inMaintenance = new Set<NodeId>();
  #changedAt: Instant;

  constructor(image: ClusterImage, now: Instant) {
    this.#changedAt = now;
    for (const id of image.brokers.keys()) this.#brokers.set(id, newHistory(now));
  }

  /** When a broker last joined, left, or was fenced or unfenced. */
  get changedAt(): Instant {
    return this.#changedAt;
  }

  observe(id: NodeId, { before, after }: Changed<BrokerRegistration>, now: Instant): void {
    if (before?.fenced === after?.fenced) return;
    this.#changedAt = now;
    if (after === undefined) {
      this.#brokers.delete(id);
      return;
    }
    const history = this.#brokers.get(id) ?? newHistory(now);
    this.#brokers.set(id, history);
    history.since = now;
    if (before === undefined || !after.fenced) return;
    const isRelapse = history.fencedAt !== undefined && now - history.fencedAt < RELAPSE_MS;
    history.returnDelayMs = isRelapse ? Math.min(2 * history.returnDelayMs, RELAPSE_MS) : LEADER_RETURN_MS;
    history.fencedAt = now;
  }

  /** An absence starts again when the maintenance of the broker ends. */
  observeMaintenance(id: NodeId, isInMaintenance: boolean, now: Instant): void {
    if (isInMaintenance) this.#inMaintenance.add(id);
    const history = this.#brokers.get(id);
    if (!isInMaintenance && this.#inMaintenance.delete(id) && history !== undefined) history.since = now;
  }

  observeStall(id: NodeId, now: Instant): void {
    const history = this.#brokers.get(id);
    if (history !== undefined) history.stalledAt = now;
  }

  /** Since when a registered broker has been fenced, or unfenced. */
  since(id: NodeId): Instant {
    return this.#brokers.get(id)!.since;
  }

  isStalled(id: NodeId, now: Instant): boolean {
    const stalledAt = this.#brokers.get(id)?.stalledAt;
    return stalledAt !== undefined && now - stalledAt < LEADER_RETURN_MS;
  }

  /** When the broker may lead a partition again whose ISR it has been in since `inSyncSince`. */
  mayLeadAt(id: NodeId, inSyncSince: Instant): Instant {
    const history = this.#brokers.get(id);
    if (history === undefined) return instantAfter(inSyncSince, LEADER_RETURN_MS);
    const { fencedAt = inSyncSince, stalledAt = inSyncSince, returnDelayMs } = history;
    const delayMs = inSyncSince - fencedAt < RELAPSE_MS ? returnDelayMs : LEADER_RETURN_MS;
    return instantAfter(Math.max(inSyncSince, fencedAt, stalledAt), delayMs);
  }
}

function newHistory(since: Instant): History {
  return { since, fencedAt: undefined, stalledAt: undefined, returnDelayMs: LEADER_RETURN_MS };
}
