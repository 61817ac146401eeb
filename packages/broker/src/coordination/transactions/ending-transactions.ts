import { IdMap } from '@moldau/coordinator';
import { type Clock, instantAfter, type Timer, type Timers } from '@moldau/core';

interface Waiters {
  readonly callbacks: (() => void)[];
  timeout?: Timer;
}

/**
 * Tracks the transactional ids whose markers are being written. The next transaction of such an id waits here and
 * starts as soon as the last marker is acknowledged. Rejecting it would be slower: a producer backs off for much longer
 * than markers take.
 */
export class EndingTransactions {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #maxWaitMs: number;
  readonly #ending = new IdMap<Waiters>();

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }, maxWaitMs: number) {
    this.#clock = clock;
    this.#timers = timers;
    this.#maxWaitMs = maxWaitMs;
  }

  add(transactionalId: string): void {
    if (!this.#ending.has(transactionalId)) this.#ending.set(transactionalId, { callbacks: [] });
  }

  /** Calls back when the markers are written or `maxWaitMs` has passed, so the callback must check the state itself. */
  whenEnded(transactionalId: string, callback: () => void): void {
    const ending = this.#ending.get(transactionalId);
    if (ending === undefined) return callback();
    ending.callbacks.push(callback);
    const until = instantAfter(this.#clock.now(), this.#maxWaitMs);
    ending.timeout ??= this.#timers.at(until, () => this.release(transactionalId));
  }

  /** Runs the waiting callbacks in arrival order. Later callbacks for this id do not wait. */
  release(transactionalId: string): void {
    const ending = this.#ending.get(transactionalId);
    this.#ending.delete(transactionalId);
    ending?.timeout?.cancel();
    for (const callback of ending?.callbacks ?? []) callback();
  }

  releaseWhere(matches: (transactionalId: string) => boolean): void {
    for (const transactionalId of [...this.#ending.keys()]) if (matches(transactionalId)) this.release(transactionalId);
  }
}
