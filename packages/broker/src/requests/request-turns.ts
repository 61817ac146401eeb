import type { DeadlineScheduler, Instant, IterationTask } from '@moldau/core';

/** Requests get so much of one turn of the loop; heartbeats, replication and new connections need it too. */
const TURN_MS = 5;

export interface RequestQueue {
  /** Works on what waits for as long as there is time, and asks for another turn if that was not enough. */
  work(): void;
}

/** Shares the loop among connections: a single read may bring ten thousand small requests. */
export class RequestTurns implements IterationTask {
  readonly #scheduler: DeadlineScheduler;
  /** In the order of their turns. */
  readonly #queues = new Set<RequestQueue>();
  #turnBegan: Instant | undefined;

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
    if (this.#turnBegan === undefined) {
      if (this.#queues.size > 0) return false;
      this.#begin(now);
    }
    return now - this.#turnBegan! < TURN_MS;
  }

  /** Whether the requests of this turn have used all their time. Asking begins no turn. */
  isOver(now: Instant = this.#scheduler.now()): boolean {
    return this.#turnBegan !== undefined && now - this.#turnBegan >= TURN_MS;
  }

  goOnLater(queue: RequestQueue): void {
    this.#queues.add(queue);
    this.#scheduler.atIterationEnd(this);
  }

  forget(queue: RequestQueue): void {
    this.#queues.delete(queue);
  }

  /** Who had no time stays in front; who had some and wants more goes to the end. What just arrived may have used it up. */
  onIterationEnd(now: Instant): void {
    this.#turnBegan ??= now;
    for (const queue of this.#queues) {
      if (!this.hasTime()) break;
      this.#queues.delete(queue);
      queue.work();
    }
    this.#turnBegan = undefined;
    if (this.#queues.size > 0) this.#scheduler.atIterationEnd(this);
  }

  #begin(now: Instant): void {
    this.#turnBegan = now;
    this.#scheduler.atIterationEnd(this);
  }
}
