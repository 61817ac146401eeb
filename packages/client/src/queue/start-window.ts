import { type Instant, instantAfter, NEVER } from '@moldau/core';
import { Fifo } from '../producer/fifo.ts';
import type { RateLimit } from './queue-contract.ts';

/** Counts the jobs of one worker, so that at most `max` of them start within any period of `durationMs`. */
export class StartWindow {
  readonly #limit: RateLimit;
  /** When each of the recent starts stops counting. */
  readonly #expiries = new Fifo<Instant>();
  /** The jobs that may start, and still wait for the event loop or for their codec. */
  #admitted = 0;

  constructor(limit: RateLimit) {
    this.#limit = limit;
  }

  /** The number of further jobs that may start. */
  get available(): number {
    return this.#limit.max - this.#expiries.length - this.#admitted;
  }

  /** When `available` rises next. */
  get opensAt(): Instant {
    return this.#expiries.first ?? NEVER;
  }

  advance(now: Instant): void {
    while (this.opensAt <= now) this.#expiries.shift();
  }

  admit(): void {
    this.#admitted++;
  }

  /** An admitted job will not start. */
  skipped(): void {
    this.#admitted--;
  }

  /** The period of an admitted job begins only here, so that late starts cannot exceed the limit. */
  started(now: Instant): void {
    this.#admitted--;
    this.#expiries.push(instantAfter(now, this.#limit.durationMs));
  }
}
