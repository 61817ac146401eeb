import type { Instant } from '@moldau/core';
import type { ClassicMembers } from './classic-members.ts';

/** The time in which all members join again. It is in no record: after a failover they are asked once more. */
export class JoinRound {
  protocolType: string;
  #begun: Instant;
  /** An empty group waits for those that start together; undefined once there was a generation to come back from. */
  #gathersUntil: Instant | undefined;

  constructor(protocolType: string, begun: Instant, gathersUntil: Instant | undefined) {
    this.protocolType = protocolType;
    this.#begun = begun;
    this.#gathersUntil = gathersUntil;
  }

  /** One more has come, and others may follow. */
  gather(until: Instant): void {
    if (this.#gathersUntil !== undefined) this.#gathersUntil = until;
  }

  /** Nobody has come: one more time. */
  restart(now: Instant): void {
    this.#begun = now;
  }

  /** `expects`: clients were told to join with the id they got. */
  ends(members: ClassicMembers, expects: boolean): Instant {
    const isComplete = !expects && members.joined === members.size;
    const latest = (this.#begun + members.longestRebalanceTimeoutMs) as Instant;
    if (this.#gathersUntil !== undefined) return Math.min(this.#gathersUntil, latest) as Instant;
    return isComplete ? this.#begun : latest;
  }
}
