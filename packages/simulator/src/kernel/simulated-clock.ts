import { type Clock, type Instant, instantAfter, type Timer, type Timers, type Timestamp } from '@moldau/core';
import type { Incarnation } from './incarnation.ts';
import type { Scheduler } from './scheduler.ts';

/** 2026-01-01, the wall-clock time at the start of a run. */
export const FIRST_DAY = 1_767_225_600_000;

/** The wall clock of a machine. It outlives processes, and may be offset, drift and jump. */
export class WallClock {
  readonly #scheduler: Scheduler;
  #offsetMs: number;
  /** Milliseconds gained per millisecond. */
  readonly #drift: number;

  constructor(scheduler: Scheduler, options: { offsetMs: number; drift: number }) {
    this.#scheduler = scheduler;
    this.#offsetMs = options.offsetMs;
    this.#drift = options.drift;
  }

  read(): Timestamp {
    return Math.floor(FIRST_DAY + this.#offsetMs + this.#scheduler.now * (1 + this.#drift)) as Timestamp;
  }

  jump(byMs: number): void {
    this.#offsetMs += byMs;
  }
}

/**
 * The clock and timers of one process. Its monotonic time has a random origin, so instants of different nodes are not
 * comparable.
 */
export class SimulatedClock implements Clock, Timers {
  readonly #scheduler: Scheduler;
  readonly #incarnation: Incarnation;
  readonly #wall: WallClock;
  readonly #origin: number;

  constructor(scheduler: Scheduler, incarnation: Incarnation, wall: WallClock, originMs: number) {
    this.#scheduler = scheduler;
    this.#incarnation = incarnation;
    this.#wall = wall;
    this.#origin = Math.floor(originMs);
  }

  now(): Instant {
    return instantAfter(this.#scheduler.now, this.#origin);
  }

  wall(): Timestamp {
    return this.#wall.read();
  }

  at(deadline: Instant, callback: () => void): Timer {
    return this.#scheduler.at(deadline - this.#origin, this.#incarnation, 'timer', callback);
  }
}
