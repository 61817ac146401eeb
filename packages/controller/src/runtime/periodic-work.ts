import { type Instant, minOf } from '@moldau/core';
import type { Outcome } from '../decision.ts';

export interface Chore {
  /** When it is to be done next; undefined while there is nothing to wait for. */
  due(): Instant | undefined;
  run(now: Instant): Outcome;
}

/** Decisions that nobody asks for: time alone brings them. In order of urgency; each tick does the first that is due. */
export class PeriodicWork {
  readonly #chores: readonly Chore[];

  constructor(chores: readonly Chore[]) {
    this.#chores = chores;
  }

  nextDeadline(): Instant | undefined {
    const due = this.#chores.map((chore) => chore.due()).filter((deadline) => deadline !== undefined);
    return due.length === 0 ? undefined : (minOf(due) as Instant);
  }

  /** Undefined when nothing is due. */
  run(now: Instant): Outcome | undefined {
    return this.#chores.find((chore) => (chore.due() ?? Number.POSITIVE_INFINITY) <= now)?.run(now);
  }
}

/** A chore that comes back `intervalMs` after it was done, or sooner when asked for. */
export class Repeated implements Chore {
  readonly #intervalMs: number;
  readonly #work: (now: Instant) => Outcome;
  #next: Instant;

  constructor(first: Instant, intervalMs: number, work: (now: Instant) => Outcome) {
    this.#next = first;
    this.#intervalMs = intervalMs;
    this.#work = work;
  }

  due(): Instant {
    return this.#next;
  }

  postpone(now: Instant): void {
    this.#next = (now + this.#intervalMs) as Instant;
  }

  hasten(to: Instant): void {
    this.#next = Math.min(this.#next, to) as Instant;
  }

  run(now: Instant): Outcome {
    this.postpone(now);
    return this.#work(now);
  }
}
