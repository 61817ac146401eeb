import { type Instant, instantAfter } from '@moldau/core';

const BACKOFF_MIN_MS = 20;
/**
 * The backoff is this fraction of the time without a leader so far. A new leader is thus found quickly after a short
 * outage, while a long outage causes few requests.
 */
const BACKOFF_FRACTION = 0.1;

/** Paces Metadata requests while a leader is missing. */
export class LeaderSearch {
  readonly #backoffMaxMs: number;
  #since: Instant | undefined;
  #nextAt = 0 as Instant;

  constructor(backoffMaxMs: number) {
    this.#backoffMaxMs = backoffMaxMs;
  }

  /** Whether to send a Metadata request now. The first one is due at once. */
  isDue(now: Instant): boolean {
    if (this.#since !== undefined && now < this.#nextAt) return false;
    this.#since ??= now;
    const backoffMs = Math.min(Math.max((now - this.#since) * BACKOFF_FRACTION, BACKOFF_MIN_MS), this.#backoffMaxMs);
    this.#nextAt = instantAfter(now, backoffMs);
    return true;
  }

  get nextAt(): Instant {
    return this.#nextAt;
  }

  found(): void {
    this.#since = undefined;
  }
}
