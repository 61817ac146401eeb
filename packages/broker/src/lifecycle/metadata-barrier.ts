import type { Clock, Instant, Offset, Timer, Timers } from '@moldau/core';

export interface MetadataBarrierOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly timers: Timers;
  readonly appliedMetadata: () => Offset;
  readonly sendHeartbeat: () => void;
  /** When the broker stops waiting, unless a controller confirms its session again. */
  readonly giveUpAt: () => Instant;
}

interface Waiter {
  readonly since: Instant;
  /** The metadata offset to reach. It is infinite until the controller has reported one. */
  offset: number;
  readonly done: () => void;
}

/** Lets a task wait until the broker has applied all metadata that was committed when the task began. */
export class MetadataBarrier {
  readonly #options: MetadataBarrierOptions;
  readonly #waiters = new Set<Waiter>();
  /** Whether a heartbeat is on its way for the waiters. Those that arrive meanwhile share the next one. */
  #isQuerying = false;
  #timer: Timer | undefined;

  constructor(options: MetadataBarrierOptions) {
    this.#options = options;
  }

  /** It also calls `done`, possibly at once, if no controller responds, because partitions are served without a quorum. */
  wait(done: () => void): void {
    this.#waiters.add({ since: this.#options.clock.now(), offset: Number.POSITIVE_INFINITY, done });
    this.#query();
    if (this.#timer === undefined) this.release();
  }

  /** The controller has responded to the heartbeat of `sentAt` with the end of the committed metadata. */
  reported(sentAt: Instant, endOffset: number): void {
    this.#isQuerying = false;
    if (this.#waiters.size === 0) return;
    for (const waiter of this.#waiters) if (waiter.since <= sentAt) waiter.offset = Math.min(waiter.offset, endOffset);
    this.release();
    if (this.#waiters.values().some(({ since }) => since > sentAt)) this.#query();
  }

  /** Ends the waits that are over. Call it when the broker has applied metadata. */
  release(): void {
    if (this.#waiters.size === 0) return;
    const { clock, timers, appliedMetadata, giveUpAt } = this.#options;
    const hasGivenUp = clock.now() >= giveUpAt();
    const released = [...this.#waiters].filter(({ offset }) => hasGivenUp || offset <= appliedMetadata());
    for (const waiter of released) this.#waiters.delete(waiter);
    this.#timer?.cancel();
    this.#timer = this.#waiters.size === 0 ? undefined : timers.at(giveUpAt(), () => this.release());
    for (const { done } of released) done();
  }

  close(): void {
    this.#waiters.clear();
    this.#timer?.cancel();
  }

  #query(): void {
    if (this.#isQuerying) return;
    this.#isQuerying = true;
    this.#options.sendHeartbeat();
  }
}
