import type { Clock, Instant, Offset, Timer, Timers } from '@moldau/core';

export interface MetadataBarrierOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly timers: Timers;
  readonly appliedMetadata: () => Offset;
  readonly sendHeartbeat: () => void;
  /** When the waits become overdue, unless a controller confirms the broker's session again. */
  readonly overdueAt: () => Instant;
}

interface Waiter {
  readonly since: Instant;
  /** The metadata offset to reach. It is infinite until the controller has reported one. */
  offset: number;
  readonly done: () => void;
  readonly mayGiveUp: () => boolean;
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

  /**
   * Partitions are served without a quorum. So if no controller responds and `mayGiveUp` returns true, it calls `done`
   * too, possibly at once.
   */
  wait(done: () => void, mayGiveUp: () => boolean): { cancel(): void } {
    const waiter = { since: this.#options.clock.now(), offset: Number.POSITIVE_INFINITY, done, mayGiveUp };
    this.#waiters.add(waiter);
    this.#query();
    if (this.#timer === undefined) this.release();
    return { cancel: () => void this.#waiters.delete(waiter) };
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
    if (this.#waiters.size === 0 && this.#timer === undefined) return;
    const { clock, timers, appliedMetadata, overdueAt } = this.#options;
    const isOverdue = clock.now() >= overdueAt();
    const released = [...this.#waiters].filter(
      ({ offset, mayGiveUp }) => offset <= appliedMetadata() || (isOverdue && mayGiveUp()),
    );
    for (const waiter of released) this.#waiters.delete(waiter);
    this.#timer?.cancel();
    this.#timer = this.#waiters.size === 0 || isOverdue ? undefined : timers.at(overdueAt(), () => this.release());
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
