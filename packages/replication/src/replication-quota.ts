import type { Instant } from '@moldau/core';

/** Whoever waits looks again after this long: the rate may have been raised meanwhile. */
const LOOK_MS = 500;

/**
 * How fast throttled replicas may be copied through one side of this broker, as leader or as follower. What comes at once
 * may go beyond the rate; then nothing more may come until the time that it should have taken is over.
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

  /** When to ask again; undefined: go on. */
  pausedUntil(now: Instant): Instant | undefined {
    return this.#paidAt <= now ? undefined : (Math.min(this.#paidAt, now + LOOK_MS) as Instant);
  }
}
