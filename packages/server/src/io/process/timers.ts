import { type Clock, INT32_MAX, type Instant, type Timer, type Timers } from '@moldau/core';

/** A timer that is later than this shows that the event loop was blocked, so messages may be waiting in the sockets. */
const LATE_MS = 20;

/** Implements deadlines with setTimeout. */
export class SystemTimers implements Timers {
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  at(deadline: Instant, callback: () => void): Timer {
    return new SystemTimer(this.#clock, deadline, callback);
  }
}

class SystemTimer implements Timer {
  readonly #clock: Clock;
  readonly #deadline: Instant;
  readonly #callback: () => void;
  #timeout: NodeJS.Timeout | undefined;
  #immediate: NodeJS.Immediate | undefined;

  constructor(clock: Clock, deadline: Instant, callback: () => void) {
    this.#clock = clock;
    this.#deadline = deadline;
    this.#callback = callback;
    this.#wait();
  }

  cancel(): void {
    clearTimeout(this.#timeout);
    clearImmediate(this.#immediate);
  }

  #wait(): void {
    const ms = Math.ceil(this.#deadline - this.#clock.now());
    // A timer that is already due runs at the end of this iteration. setTimeout would wait at least 1 ms.
    if (ms <= 0) this.#immediate = setImmediate(this.#callback);
    else this.#timeout = setTimeout(() => this.#elapsed(), Math.min(ms, INT32_MAX));
  }

  #elapsed(): void {
    const late = this.#clock.now() - this.#deadline;
    if (late < 0) this.#wait();
    // Timers run before sockets are read. After a stall, a socket may hold the heartbeat that prevents an expiry, so
    // read first.
    else if (late > LATE_MS) this.#immediate = setImmediate(this.#callback);
    else this.#callback();
  }
}
