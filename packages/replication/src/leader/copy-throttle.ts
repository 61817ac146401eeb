import { type Instant, MiB } from '@moldau/core';
import { ReplicationQuota } from '../replication-quota.ts';

/** Produced bytes pay for a response once they would fill one. */
const RESPONSE_BYTES = MiB;
/** The most credit that a follower keeps while it does not fetch. */
const CREDIT_MAX_BYTES = 16 * MiB;

/** The limits that all of the balancer's copies from this broker share. */
export interface CopyLimits {
  /** It enforces `balancer.rate`, which small moves without a slot could exceed together. */
  readonly allCopies: ReplicationQuota;
  /** `balancer.rate` divided by `balancer.moves.per.broker`. */
  readonly bytesPerSecondPerCopy: number;
}

/**
 * Paces one copy that the balancer started. The follower gets its share of `balancer.rate` plus what is being produced,
 * so it catches up however high the produce rate is (O6).
 */
export class CopyThrottle {
  readonly #limits: CopyLimits;
  readonly #own = new ReplicationQuota();
  #creditBytes = 0;
  #producedBytes: number;

  constructor(limits: CopyLimits, producedBytes: number) {
    this.#limits = limits;
    this.#producedBytes = producedBytes;
  }

  /** Returns when to check again, or undefined if the next response may be sent. */
  pausedUntil(producedBytes: number, now: Instant): Instant | undefined {
    this.#own.bytesPerSecond = this.#limits.bytesPerSecondPerCopy;
    this.#creditBytes = Math.min(this.#creditBytes + producedBytes - this.#producedBytes, CREDIT_MAX_BYTES);
    this.#producedBytes = producedBytes;
    if (this.#creditBytes >= RESPONSE_BYTES) return undefined;
    return this.#own.pausedUntil(now) ?? this.#limits.allCopies.pausedUntil(now);
  }

  charge(bytes: number, now: Instant): void {
    if (this.#creditBytes >= RESPONSE_BYTES) {
      this.#creditBytes -= bytes;
      return;
    }
    this.#own.charge(bytes, now);
    this.#limits.allCopies.charge(bytes, now);
  }
}
