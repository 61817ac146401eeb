import type { Instant } from '@moldau/core';
import type { QuotaKey } from './quota.ts';
import { type QuotaWindow, RateWindow } from './rate-window.ts';

/**
 * The maximum throttle time. A client that reconnects instead of waiting accumulates debt, which must not block the
 * other clients of its account for hours.
 */
export const WAIT_MS_MAX = 5 * 60_000;

/** A client quota, or the connection creation rate of a broker or listener. */
type AccountKind = QuotaKey | 'accepted_connections';

/**
 * The token bucket of one quota entity. Credit accrues at the limit rate, up to one window. A client that overdraws is
 * throttled until the credit is zero again. The average rate is the same as under Kafka's sampled quotas, but clients
 * do not alternate between bursts and long pauses.
 */
export class QuotaAccount {
  readonly #window: QuotaWindow;
  readonly #used: RateWindow;
  readonly #debtMsMax: number;
  readonly #waitMsMax: number;
  /** The limit per second. */
  #limit: number;
  #credit: number;
  #at: Instant;
  #usedAt: Instant;

  constructor(key: AccountKind, limit: number, window: QuotaWindow, now: Instant) {
    const windowMs = window.samples * window.sampleMs;
    const isBrief = key === 'request_percentage' || key === 'connection_creation_rate';
    const isCounted = key === 'controller_mutation_rate' || key === 'connection_creation_rate';
    this.#window = window;
    this.#used = new RateWindow(window, now);
    this.#debtMsMax = key === 'controller_mutation_rate' ? Number.POSITIVE_INFINITY : isBrief ? windowMs : WAIT_MS_MAX;
    this.#waitMsMax = isBrief ? window.sampleMs : WAIT_MS_MAX;
    this.#limit = limit;
    // Byte and time quotas start with only one sample of credit. Otherwise each new client id would get a whole window
    // for free.
    this.#credit = this.#creditFor(isCounted ? windowMs : window.sampleMs);
    this.#at = now;
    this.#usedAt = now;
  }

  get limit(): number {
    return this.#limit;
  }

  /** The current credit. A negative value is debt. */
  credit(now: Instant): number {
    const { samples, sampleMs } = this.#window;
    return Math.min(this.#credit + this.#creditFor(now - this.#at), this.#creditFor(samples * sampleMs));
  }

  spend(amount: number, now: Instant): void {
    this.#credit = Math.max(this.credit(now) - amount, -this.#creditFor(this.#debtMsMax));
    this.#at = now;
    this.#usedAt = now;
    this.#used.add(amount, now);
  }

  /** The time until the credit reaches `wanted`, in whole milliseconds. */
  waitMs(now: Instant, wanted = 0): number {
    const deficit = wanted - this.credit(now);
    return deficit <= 0 ? 0 : Math.min(Math.ceil((1000 * deficit) / this.#limit), this.#waitMsMax);
  }

  /**
   * The most that one request may use: the credit, but at least one sample's worth, so that every connection of the
   * account makes progress. It is 0 while the debt is a whole window's worth or more.
   */
  portion(now: Instant): number {
    const { samples, sampleMs } = this.#window;
    const credit = this.credit(now);
    return credit <= -this.#creditFor(samples * sampleMs) ? 0 : Math.floor(Math.max(credit, this.#creditFor(sampleMs)));
  }

  /** The usage per second, averaged over the window. */
  rate(now: Instant): number {
    return this.#used.rate(now);
  }

  /** Whether the account has been unused for `forMs` and has no debt. */
  isIdle(forMs: number, now: Instant): boolean {
    return now - this.#usedAt >= forMs && this.credit(now) >= 0;
  }

  /** Existing debt remains, and is repaid at the new rate. */
  changeLimit(limit: number, now: Instant): void {
    this.#credit = this.credit(now);
    this.#at = now;
    this.#limit = limit;
  }

  #creditFor(ms: number): number {
    return (this.#limit * ms) / 1000;
  }
}
