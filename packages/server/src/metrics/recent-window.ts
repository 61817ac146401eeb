import type { Clock, Instant } from '@moldau/core';

/** Shorter than the usual scrape interval. */
const WINDOW_MS = 9000;

/**
 * Computes stats over the time since the last read, without a timer. A read within WINDOW_MS of the last measurement
 * returns that result again, so frequent reads do not shorten the window.
 */
export class RecentWindow<Stats> {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #measure: (overMs: number) => Stats;
  readonly #restart: () => void;
  #began: Instant;
  #last: Stats | undefined;

  /** `measure` returns the stats since the last call of `restart`, or since construction. */
  constructor(clock: Pick<Clock, 'now'>, measure: (overMs: number) => Stats, restart: () => void) {
    this.#clock = clock;
    this.#measure = measure;
    this.#restart = restart;
    this.#began = clock.now();
  }

  read(): Stats {
    const now = this.#clock.now();
    if (now - this.#began < WINDOW_MS) return this.#last ?? this.#measure(now - this.#began);
    this.#last = this.#measure(now - this.#began);
    this.#began = now;
    this.#restart();
    return this.#last;
  }
}
