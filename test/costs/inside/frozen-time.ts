import type { Clock, Instant, Timer, Timers, Timestamp } from '@moldau/core';

interface Pending {
  readonly deadline: Instant;
  readonly fire: () => void;
  /** The real timer. A deadline after the frozen time has none. */
  readonly timer: Timer | undefined;
}

/** The clock and timers of this process. They run normally until `freeze`, and then only through `advance`. */
export class FrozenTime {
  readonly clock: Clock = {
    now: () => performance.now() as Instant,
    wall: () => Math.floor(performance.timeOrigin + performance.now()) as Timestamp,
  };
  readonly #pending = new Set<Pending>();
  /** The frozen time, or infinity before `freeze`. */
  #now = Number.POSITIVE_INFINITY;

  /** The number of pending timers. */
  get waiting(): number {
    return this.#pending.size;
  }

  watch(timers: Timers): Timers {
    return {
      at: (deadline, callback): Timer => {
        const cancel = () => {
          this.#pending.delete(pending);
          pending.timer?.cancel();
        };
        const fire = () => {
          cancel();
          callback();
        };
        const pending = { deadline, fire, timer: deadline > this.#now ? undefined : timers.at(deadline, fire) };
        this.#pending.add(pending);
        return { cancel };
      },
    };
  }

  freeze(): void {
    this.#now = Math.ceil(performance.now() / 1000) * 1000; // whole seconds keep tick-rounded periods exact
    performance.now = () => this.#now;
    for (const { deadline, timer } of this.#pending) if (deadline > this.#now) timer?.cancel();
  }

  /** Fires the timers in order, each after all work of the previous one has finished. */
  async advance(ms: number, untilIdle: () => Promise<void>): Promise<void> {
    const end = this.#now + ms;
    for (;;) {
      await untilIdle();
      const [next] = [...this.#pending].sort((one, other) => one.deadline - other.deadline);
      if (next === undefined || next.deadline > end) break;
      this.#now = Math.max(this.#now, Math.ceil(next.deadline)); // whole ms, so rounding cannot reorder timers
      next.fire();
    }
    this.#now = end;
  }
}
