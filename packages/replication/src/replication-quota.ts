import type { Instant } from '@moldau/core';

/** The longest pause before a throttled replica checks the quota again, because the rate may have been raised. */
const RECHECK_MS = 500;

/**
 * The byte rate for throttled replicas on one side of this broker, leader or follower. One response may exceed the
 * rate. Replication then pauses until the average is back at the rate.
 */
export class ReplicationQuota {
  #bytesPerSecond = Number.POSITIVE_INFINITY;
  #paidAt = Number.NEGATIVE_INFINITY;

  set bytesPerSecond(rate: number) {
    if (rate === this.#bytesPerSecond) return;
    this.#bytesPerSecond = rate;
    this.#paidAt = Number.NEGATIVE_INFINITY;
  }

  charge(bytes: number, now: Instant): void {
    if (bytes > 0) this.#paidAt = Math.max(this.#paidAt, now) + (bytes * 1000) / this.#bytesPerSecond;
  }

  /** Returns when to check again, or undefined if replication may proceed. */
  pausedUntil(now: Instant): Instant | undefined {
    return this.#paidAt <= now ? undefined : (Math.min(this.#paidAt, now + RECHECK_MS) as Instant);
  }
}
