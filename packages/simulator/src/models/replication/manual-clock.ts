import type { Clock, Instant, Timer, Timers, Timestamp } from '@moldau/core';

interface PendingTimer {
  readonly at: number;
  readonly fire: () => void;
}

/** A clock that advances only in `pass`. Due timers fire in order of deadline, then of creation. */
export class ManualClock implements Clock, Timers {
  #now = 0;
  #timers: PendingTimer[] = [];

  now(): Instant {
    return this.#now as Instant;
  }

  wall(): Timestamp {
    return 0 as Timestamp;
  }

  at(deadline: Instant, fire: () => void): Timer {
    const timer = { at: deadline, fire };
    this.#timers.push(timer);
    return {
      cancel: () => {
        this.#timers = this.#timers.filter((other) => other !== timer);
      },
    };
  }

  /** Advances the time. With 0 it fires only the timers that are already due. */
  pass(ms: number): void {
    const end = this.#now + ms;
    for (let next = this.#next(end); next !== undefined; next = this.#next(end)) {
      this.#timers = this.#timers.filter((other) => other !== next);
      this.#now = Math.max(this.#now, next.at);
      next.fire();
    }
    this.#now = end;
  }

  #next(end: number): PendingTimer | undefined {
    let next: PendingTimer | undefined;
    for (const timer of this.#timers) if (timer.at <= end && (next === undefined || timer.at < next.at)) next = timer;
    return next;
  }
}
