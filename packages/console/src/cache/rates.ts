import type { Clock } from '@moldau/core';
import { type Reading, rateBetween } from '../stats/rate.ts';

interface Kept {
  readonly earlier: Reading | undefined;
  readonly later: Reading;
  readonly usedAt: number;
}

/** A counter is dropped after this long without a reading. */
const FORGOTTEN_MS = 30_000;
const SPAN_MS_MIN = 500;

/** Computes the rates of counters from the readings that console requests trigger. */
export class Rates {
  readonly #clock: Clock;
  readonly #overMs: number;
  /** Least recently used first. */
  readonly #kept = new Map<string, Kept>();

  constructor(clock: Clock, overMs: number) {
    this.#clock = clock;
    this.#overMs = overMs;
  }

  /** Records a reading and returns the rate per second, or null for the first reading. */
  of(counter: string, reading: Reading): number | null {
    const usedAt = this.#clock.now();
    for (const [name, kept] of this.#kept) {
      if (usedAt - kept.usedAt < FORGOTTEN_MS) break;
      this.#kept.delete(name);
    }
    const kept = this.#kept.get(counter);
    this.#kept.delete(counter);
    if (kept === undefined || reading.at < kept.later.at) {
      this.#kept.set(counter, { earlier: undefined, later: reading, usedAt });
      return null;
    }
    const span = reading.at - kept.later.at;
    const next = span >= this.#overMs ? { earlier: kept.later, later: reading, usedAt } : { ...kept, usedAt };
    this.#kept.set(counter, next);
    const rate = rateBetween(next.earlier ?? (span >= SPAN_MS_MIN ? kept.later : undefined), reading);
    return rate === null ? null : Math.round(rate * 1000) / 1000;
  }
}
