import type { Instant } from '@moldau/core';
import type { QuotaKey } from './quota.ts';
import { type QuotaWindow, RateWindow } from './rate-window.ts';

/** A client that reconnects instead of waiting runs up a debt. It must not keep the others of its account out for hours. */
export const WAIT_MS_MAX = 5 * 60_000;

/** Quotas of clients, and the rate at which a broker or listener takes connections. */
type Counted = QuotaKey | 'accepted_connections';

/**
 * What one holder may still use. Credit grows at the limit, up to the length of the window; who overdraws it waits until it
 * is back at zero. That is the wait which Kafka takes from its samples, without their rhythm of a burst and ten silent seconds.
 */
export class QuotaAccount {
  readonly #window: QuotaWindow;
  readonly #used: RateWindow;
  readonly #debtMsMax: number;
  readonly #waitMsMax: number;
  /** A second. */
  #limit: number;
  #credit: number;
  #at: Instant;
  #usedAt: Instant;

  constructor(key: Counted, limit: number, window: QuotaWindow, now: Instant) {
    const windowMs = window.samples * window.sampleMs;
    const isBrief = key === 'request_percentage' || key === 'connection_creation_rate';
    const isCounted = key === 'controller_mutation_rate' || key === 'connection_creation_rate';
    this.#window = window;
    this.#used = new RateWindow(window, now);
    this.#debtMsMax = key === 'controller_mutation_rate' ? Number.POSITIVE_INFINITY : isBrief ? windowMs : WAIT_MS_MAX;
    this.#waitMsMax = isBrief ? window.sampleMs : WAIT_MS_MAX;
    this.#limit = limit;
    // Bytes and time have to be saved up first, or each new client id would have a whole window for nothing.
    this.#credit = this.#worth(isCounted ? windowMs : window.sampleMs);
    this.#at = now;
    this.#usedAt = now;
  }

  get limit(): number {
    return this.#limit;
  }

  /** Below zero it is a debt. */
  credit(now: Instant): number {
    const { samples, sampleMs } = this.#window;
    return Math.min(this.#credit + this.#worth(now - this.#at), this.#worth(samples * sampleMs));
  }

  spend(amount: number, now: Instant): void {
    this.#credit = Math.max(this.credit(now) - amount, -this.#worth(this.#debtMsMax));
    this.#at = now;
    this.#usedAt = now;
    this.#used.add(amount, now);
  }

  /** Until the credit has reached `wanted`, in whole milliseconds. */
  waitMs(now: Instant, wanted = 0): number {
    const lack = wanted - this.credit(now);
    return lack <= 0 ? 0 : Math.min(Math.ceil((1000 * lack) / this.#limit), this.#waitMsMax);
  }

  /**
   * The most to take at once: the credit, and the worth of one sample at least, so that each connection of the account has
   * its turn. Nothing while a whole window is owed.
   */
  portion(now: Instant): number {
    const { samples, sampleMs } = this.#window;
    const credit = this.credit(now);
    return credit <= -this.#worth(samples * sampleMs) ? 0 : Math.floor(Math.max(credit, this.#worth(sampleMs)));
  }

  /** A second, over the window. */
  rate(now: Instant): number {
    return this.#used.rate(now);
  }

  /** Nothing was used for so long, and nothing is owed. */
  isIdle(forMs: number, now: Instant): boolean {
    return now - this.#usedAt >= forMs && this.credit(now) >= 0;
  }

  /** A debt stays, and is paid at the new rate. */
  changeLimit(limit: number, now: Instant): void {
    this.#credit = this.credit(now);
    this.#at = now;
    this.#limit = limit;
  }

  #worth(ms: number): number {
    return (this.#limit * ms) / 1000;
  }
}
