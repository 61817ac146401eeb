import type { Clock, Instant, Timer, Timers, Timestamp } from '@moldau/core';

interface Pending {
  readonly deadline: Instant;
  readonly ring: () => void;
  /** Of the system: none for what lies ahead of the time that is held. */
  readonly timer: Timer | undefined;
}

/** The time of this process. It runs as usual until it is held, and from then on only when it is told to. */
export class HeldTime {
  readonly clock: Clock = {
    now: () => performance.now() as Instant,
    wall: () => Math.floor(performance.timeOrigin + performance.now()) as Timestamp,
  };
  readonly #pending = new Set<Pending>();
  /** Where it is held. */
  #now = Number.POSITIVE_INFINITY;

  /** Timers that are set. */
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
        const ring = () => {
          cancel();
          callback();
        };
        const pending = { deadline, ring, timer: deadline > this.#now ? undefined : timers.at(deadline, ring) };
        this.#pending.add(pending);
        return { cancel };
      },
    };
  }

  hold(): void {
    this.#now = Math.ceil(performance.now() / 1000) * 1000; // so periods that are rounded to ticks stay whole
    performance.now = () => this.#now;
    for (const { deadline, timer } of this.#pending) if (deadline > this.#now) timer?.cancel();
  }

  /** Rings one timer after the other, each when all is done that the last one began. */
  async pass(ms: number, rest: () => Promise<void>): Promise<void> {
    const end = this.#now + ms;
    for (;;) {
      await rest();
      const [next] = [...this.#pending].sort((one, other) => one.deadline - other.deadline);
      if (next === undefined || next.deadline > end) break;
      this.#now = Math.max(this.#now, Math.ceil(next.deadline)); // whole, so that no rounding decides which is first
      next.ring();
    }
    this.#now = end;
  }
}
