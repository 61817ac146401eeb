import { type Instant, MINUTE, MiB, type NodeId, SECOND } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { keyOf } from '../partitions/leaderless-partitions.ts';
import type { Conditions } from './conditions.ts';
import type { Sizes } from './size-reports.ts';

/** How long the balancer avoids a target after it has given up a copy to it. */
const AVOIDED_MS = 30 * MINUTE;
/** A copy stalls only after `balancer.rate` would have let it fetch this much, so that a low rate is no stall. */
const FETCH_BYTES = 16 * MiB;

interface Copy {
  readonly leader: NodeId;
  readonly bytes: number;
  /** When a round first found it at this size. */
  readonly since: Instant;
}

interface AvoidedTarget {
  readonly since: Instant;
  /** With more free bytes than this, the target has gained space for the partition, besides that of the canceled copy. */
  readonly freeBytes: number;
}

/** Finds the copies that make no progress, and remembers their targets (O8). A failover restarts its timers. */
export class CopyProgress {
  /** The copies of the previous round and of this one, by partition and target. */
  #previous = new Map<string, Copy>();
  #current = new Map<string, Copy>();
  /** By partition. */
  readonly #givenUp = new Map<string, { readonly leader: NodeId; readonly targets: Map<number, AvoidedTarget> }>();
  #settings = '';
  #stallMs = 0;
  #now = 0 as Instant;

  /** A change of the balancer's settings lets it retry every target. */
  startRound({ settings }: Conditions, sizes: Sizes, now: Instant): void {
    [this.#previous, this.#current, this.#now] = [this.#current, new Map(), now];
    this.#stallMs = Math.max(settings.stallMs, (SECOND * FETCH_BYTES * settings.movesPerBroker) / settings.rate);
    const current = JSON.stringify(settings);
    if (current !== this.#settings) this.#givenUp.clear();
    this.#settings = current;
    for (const [key, { targets }] of this.#givenUp) {
      for (const [id, { since, freeBytes }] of targets)
        if (now - since >= AVOIDED_MS || (sizes.freeBytes(id, 100) ?? 0) > freeBytes) targets.delete(id);
      if (targets.size === 0) this.#givenUp.delete(key);
    }
  }

  /** Notes the size of a copy, and returns whether it has not changed for `balancer.move.stall.ms`. */
  hasStalled(state: PartitionRegistration, id: NodeId, bytes: number): boolean {
    const [key, { leader }] = [`${keyOf(state)}/${id}`, state];
    const known = this.#previous.get(key);
    const copy = known?.bytes === bytes && known.leader === leader ? known : { leader, bytes, since: this.#now };
    this.#current.set(key, copy);
    return this.#now - copy.since >= this.#stallMs;
  }

  giveUp(state: PartitionRegistration, id: NodeId, sizes: Sizes): void {
    const targets = this.#givenUp.get(keyOf(state))?.targets ?? new Map<number, AvoidedTarget>();
    const gainBytes = sizes.ofReplica(id, state) + Math.max(sizes.ofPartition(state) ?? 0, FETCH_BYTES);
    targets.set(id, {
      since: this.#now,
      freeBytes: (sizes.freeBytes(id, 100) ?? Number.POSITIVE_INFINITY) + gainBytes,
    });
    this.#givenUp.set(keyOf(state), { leader: state.leader, targets });
  }

  /** Whether a copy of the partition was given up lately: one to this broker, or without `id` to any. */
  wasGivenUp(state: PartitionRegistration, id?: number): boolean {
    const targets = this.#givenUp.size === 0 ? undefined : this.#givenUp.get(keyOf(state))?.targets;
    return targets !== undefined && (id === undefined || targets.has(id));
  }

  /** A restart of the target or of the source may have removed the cause. */
  observeRestart(id: NodeId): void {
    for (const { leader, targets } of this.#givenUp.values())
      if (leader === id) targets.clear();
      else targets.delete(id);
  }
}
