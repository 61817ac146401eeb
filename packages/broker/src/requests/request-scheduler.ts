import type { DeadlineScheduler, Instant, IterationTask } from '@moldau/core';

/**
 * The share of one event-loop iteration for client requests. Heartbeats, replication and new connections need the rest.
 */
const TIME_SLICE_MS = 5;

export interface Runnable {
  /** Runs while the time slice lasts, and schedules itself again if work remains. */
  work(): void;
}

/** Shares the event loop fairly among connections. A single socket read can contain ten thousand small requests. */
export class RequestScheduler implements IterationTask {
  readonly #scheduler: DeadlineScheduler;
  /** The work that waits for a time slice, in the order in which it will run. */
  readonly #runnables = new Set<Runnable>();
  #sliceStart: Instant | undefined;

  constructor(scheduler: DeadlineScheduler) {
    this.#scheduler = scheduler;
  }

  now(): Instant {
    return this.#scheduler.now();
  }

  /** Sets a timer, and returns a function that cancels it. */
  at(deadline: Instant, expired: () => void): () => void {
    const entry = this.#scheduler.at(deadline, { expired });
    return () => this.#scheduler.cancel(entry);
  }

  /**
   * Whether another request may run in this iteration. Starts a time slice, unless others are already waiting for one.
   */
  hasTime(now: Instant = this.#scheduler.now()): boolean {
    if (this.#sliceStart === undefined) {
      if (this.#runnables.size > 0) return false;
      this.#begin(now);
    }
    return now - this.#sliceStart! < TIME_SLICE_MS;
  }

  /** Whether this iteration's time slice is used up. Unlike `hasTime`, it never starts one. */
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

  /**
   * Runs the waiting work round-robin: what did not run stays in front, and what ran and needs more goes to the back.
   * Requests that arrived in this iteration may already have used up the slice.
   */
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
