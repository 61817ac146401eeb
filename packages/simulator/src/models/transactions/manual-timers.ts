import type { Clock, Instant, Timer, Timers, Timestamp } from '@moldau/core';

/** Timers that fire only in `fire`. No time passes. */
export class ManualTimers implements Clock, Timers {
  #waiting: (() => void)[] = [];

  get waiting(): number {
    return this.#waiting.length;
  }

  now(): Instant {
    return 0 as Instant;
  }
  wall(): Timestamp {
    return 0 as Timestamp;
  }

  at(_: Instant, fire: () => void): Timer {
    this.#waiting.push(fire);
    return {
      cancel: () => {
        this.#waiting = this.#waiting.filter((other) => other !== fire);
      },
    };
  }

  /** Fires all pending timers. */
  fire(): void {
    for (const fire of this.#waiting.splice(0)) fire();
  }
}
