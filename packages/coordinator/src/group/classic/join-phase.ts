import { type Instant, instantAfter } from '@moldau/core';
import type { ClassicMembers } from './classic-members.ts';

/**
 * The join phase of a rebalance. It is not stored in the log: after a coordinator failover, members must join again.
 */
export class JoinPhase {
  protocolType: string;
  #begun: Instant;
  /** The end of the initial rebalance delay. It is undefined unless the group was empty when the rebalance began. */
  #gathersUntil: Instant | undefined;

  constructor(protocolType: string, startedAt: Instant, initialDelayEnd: Instant | undefined) {
    this.protocolType = protocolType;
    this.#begun = startedAt;
    this.#gathersUntil = initialDelayEnd;
  }

  /** Extends the initial rebalance delay after a new member has joined, because more may follow. */
  extendInitialDelay(until: Instant): void {
    if (this.#gathersUntil !== undefined) this.#gathersUntil = until;
  }

  /** Starts the rebalance timeout again, because no member has joined. */
  restart(now: Instant): void {
    this.#begun = now;
  }

  /** When the join phase ends. `hasPendingIds` means that clients with a new member id are still expected. */
  ends(members: ClassicMembers, hasPendingIds: boolean): Instant {
    const isComplete = !hasPendingIds && members.joined === members.size;
    const latest = instantAfter(this.#begun, members.longestRebalanceTimeoutMs);
    if (this.#gathersUntil !== undefined) return Math.min(this.#gathersUntil, latest) as Instant;
    return isComplete ? this.#begun : latest;
  }
}
