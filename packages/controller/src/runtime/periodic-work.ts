import { type Instant, instantAfter, minOf } from '@moldau/core';
import type { Decision, Outcome } from '../decision.ts';

export interface PeriodicTask {
  /** When the task should run next, or undefined if it has nothing to do. */
  due(): Instant | undefined;
  run(now: Instant): Outcome | Decision;
}

/** Runs the controller's time-driven decisions. Tasks are ordered by priority, and each tick runs the first one due. */
export class PeriodicWork {
  readonly #tasks: readonly PeriodicTask[];

  constructor(tasks: readonly PeriodicTask[]) {
    this.#tasks = tasks;
  }

  nextDeadline(): Instant | undefined {
    const due = this.#tasks.map((task) => task.due()).filter((deadline) => deadline !== undefined);
    return due.length === 0 ? undefined : (minOf(due) as Instant);
  }

  /** Returns undefined when no task is due. */
  run(now: Instant): Outcome | Decision | undefined {
    return this.#tasks.find((task) => (task.due() ?? Number.POSITIVE_INFINITY) <= now)?.run(now);
  }
}

/** A task that runs again `intervalMs` after its last run, unless it is rescheduled. */
export class RepeatingTask implements PeriodicTask {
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
    this.#next = instantAfter(now, this.#intervalMs);
  }

  advanceTo(to: Instant): void {
    this.#next = Math.min(this.#next, to) as Instant;
  }

  run(now: Instant): Outcome {
    this.postpone(now);
    return this.#work(now);
  }
}
