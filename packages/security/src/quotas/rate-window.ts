import type { Instant } from '@moldau/core';

/** From quota.window.num and quota.window.size.seconds, or from the two controller.quota.window.* settings. */
export interface QuotaWindow {
  readonly samples: number;
  readonly sampleMs: number;
}

/** Measures a rate per second over the complete samples of the window and the elapsed part of the current one. */
export class RateWindow {
  readonly #window: QuotaWindow;
  readonly #since: Instant;
  /** The non-empty samples, oldest first. */
  readonly #samples: { readonly number: number; amount: number }[] = [];

  constructor(window: QuotaWindow, since: Instant) {
    this.#window = window;
    this.#since = since;
  }

  add(amount: number, now: Instant): void {
    const number = this.#numberAt(now);
    const last = this.#samples.at(-1);
    if (last?.number === number) last.amount += amount;
    else {
      this.#forgetBefore(number - this.#window.samples + 1);
      this.#samples.push({ number, amount });
    }
  }

  /** Until a whole window has elapsed, the rate is measured over the elapsed time, but at least one sample. */
  rate(now: Instant): number {
    const { samples, sampleMs } = this.#window;
    const first = Math.max(0, this.#numberAt(now) - samples + 1);
    this.#forgetBefore(first);
    const total = this.#samples.reduce((sum, { amount }) => sum + amount, 0);
    return (1000 * total) / Math.max(sampleMs, now - this.#since - first * sampleMs);
  }

  #numberAt(now: Instant): number {
    return Math.floor((now - this.#since) / this.#window.sampleMs);
  }

  #forgetBefore(first: number): void {
    while (this.#samples.length > 0 && this.#samples[0]!.number < first) this.#samples.shift();
  }
}
