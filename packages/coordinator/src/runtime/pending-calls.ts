import { type Clock, instantAfter, type Timer, type Timers } from '@moldau/core';

/**
 * The longest time that a request is held. It usually suffices: most coordinator partitions have nothing to load, and
 * are ready after one fetch by their followers.
 */
const WAIT_MS = 500;

/**
 * Briefly holds the requests that arrive before a shard (the coordinator for one partition) is ready, instead of
 * returning COORDINATOR_LOAD_IN_PROGRESS. That error is retriable, but KafkaJS first stops its consumer and reports a
 * crash.
 */
export class PendingCalls {
  readonly #clock: Clock;
  readonly #timers: Timers;
  #calls: (() => void)[] = [];
  #timer: Timer | undefined;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
  }

  /** `call` runs when the shard is ready or the wait ends, so it must check the shard's state itself. */
  add(call: () => void): void {
    this.#calls.push(call);
    this.#timer ??= this.#timers.at(instantAfter(this.#clock.now(), WAIT_MS), () => this.release());
  }

  /** Runs the held calls in arrival order. */
  release(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    const calls = this.#calls;
    this.#calls = [];
    for (const call of calls) call();
  }
}
