import type { DeadlineScheduler, Instant, IterationTask } from '@moldau/core';

/** Requests get so much of one turn of the loop; heartbeats, replication and new connections need it too. */
const TIME_SLICE_MS = 5;

export interface Runnable {
  /** Works on what waits for as long as there is time, and asks for another turn if that was not enough. */
  work(): void;
}

/** Shares the loop among connections: a single read may bring ten thousand small requests. */
export class RequestScheduler implements IterationTask {
  readonly #scheduler: DeadlineScheduler;
  /** In the order of their turns. */
  readonly #runnables = new Set<Runnable>();
  #sliceStart: Instant | undefined;

  constructor(scheduler: DeadlineScheduler) {
    this.#scheduler = scheduler;
  }

  now(): Instant {
    return this.#scheduler.now();
  }

  /** Returns how to call it off. */
  at(deadline: Instant, expired: () => void): () => void {
    const entry = this.#scheduler.at(deadline, { expired });
    return () => this.#scheduler.cancel(entry);
  }

  /** Whether one more request may be worked on in this turn. Who comes while others wait for theirs waits behind them. */
  hasTime(now: Instant = this.#scheduler.now()): boolean {
    if (this.#sliceStart === undefined) {
      if (this.#runnables.size > 0) return false;
      this.#begin(now);
    }
    return now - this.#sliceStart! < TIME_SLICE_MS;
  }

  /** Whether the requests of this turn have used all their time. Asking begins no turn. */
  isSliceExhausted(now: Instant = this.#scheduler.now()): boolean {
    return this.#sliceStart !== undefined && now - this.#sliceStart >= TIME_SLICE_MS;
  }

  schedule(runnable: Runnable): void {
    this.#runnables.add(runnable);
    this.#scheduler.atIterationEnd(this);
  }

  unschedule(runnable: Runnable): void {
    this.#runnables.delete(runnable);
  }

  /** Who had no time stays in front; who had some and wants more goes to the end. What just arrived may have used it up. */
  onIterationEnd(now: Instant): void {
    this.#sliceStart ??= now;
    for (const runnable of this.#runnables) {
      if (!this.hasTime()) break;
      this.#runnables.delete(runnable);
      runnable.work();
    }
    this.#sliceStart = undefined;
    if (this.#runnables.size > 0) this.#scheduler.atIterationEnd(this);
  }

  #begin(now: Instant): void {
    this.#sliceStart = now;
    this.#scheduler.atIterationEnd(this);
  }
}
