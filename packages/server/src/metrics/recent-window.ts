import type { Clock, Instant } from '@moldau/core';

/** Shorter than the usual time between two scrapes. */
const WINDOW_MS = 9000;

/** Figures over the time since they were last read, with no timer. Those who read often share a window, and do not cut it short. */
export class RecentWindow<Figures> {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #measure: (overMs: number) => Figures;
  readonly #restart: () => void;
  #began: Instant;
  #last: Figures | undefined;

  /** `measure` tells of the time since `restart` was last called, or since now. */
  constructor(clock: Pick<Clock, 'now'>, measure: (overMs: number) => Figures, restart: () => void) {
    this.#clock = clock;
    this.#measure = measure;
    this.#restart = restart;
    this.#began = clock.now();
  }

  read(): Figures {
    const now = this.#clock.now();
    if (now - this.#began < WINDOW_MS) return this.#last ?? this.#measure(now - this.#began);
    this.#last = this.#measure(now - this.#began);
    this.#began = now;
    this.#restart();
    return this.#last;
  }
}
