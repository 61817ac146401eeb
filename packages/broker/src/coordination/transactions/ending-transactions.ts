import { IdMap } from '@moldau/coordinator';
import type { Clock, Instant, Timer, Timers } from '@moldau/core';

interface Ending {
  readonly calls: (() => void)[];
  patience?: Timer;
}

/**
 * Transactional ids whose markers are on their way. The next transaction of such an id waits here, and begins in the turn in which
 * the last marker is acknowledged: a producer that is refused instead sleeps for much longer than markers take.
 */
export class EndingTransactions {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #patienceMs: number;
  readonly #ending = new IdMap<Ending>();

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }, patienceMs: number) {
    this.#clock = clock;
    this.#timers = timers;
    this.#patienceMs = patienceMs;
  }

  began(transactionalId: string): void {
    if (!this.#ending.has(transactionalId)) this.#ending.set(transactionalId, { calls: [] });
  }

  /** `call` comes when no markers are on their way, or when they take too long. It looks for itself how things stand. */
  after(transactionalId: string, call: () => void): void {
    const ending = this.#ending.get(transactionalId);
    if (ending === undefined) return call();
    ending.calls.push(call);
    const until = (this.#clock.now() + this.#patienceMs) as Instant;
    ending.patience ??= this.#timers.at(until, () => this.over(transactionalId));
  }

  /** Calls go on in the order in which they came. Later ones do not wait. */
  over(transactionalId: string): void {
    const ending = this.#ending.get(transactionalId);
    this.#ending.delete(transactionalId);
    ending?.patience?.cancel();
    for (const call of ending?.calls ?? []) call();
  }

  overWhere(matches: (transactionalId: string) => boolean): void {
    for (const transactionalId of [...this.#ending.keys()]) if (matches(transactionalId)) this.over(transactionalId);
  }
}
