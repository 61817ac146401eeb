import { type Clock, type Instant, instantAfter, type Timer, type Timers } from '@moldau/core';
import type { Caller } from './coordinator-shard.ts';

/** Responses that wait together for records to be committed, or for a check that this broker still leads. */
export interface PendingResponses {
  readonly until: Instant;
  readonly callers: readonly Caller[];
  /** The memory that the responses and their records retain. */
  readonly bytes: number;
  state: 'waiting' | 'overdue' | 'settled';
}

export interface ResponseDeadlinesOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly commitTimeoutMs: number;
}

/** An estimate of a decision's memory without its records. */
const DECISION_BYTES = 1024;

/** Times out the responses that wait for the replicas of a coordinator's partition, with one timer for all of them. */
export class ResponseDeadlines {
  readonly #options: ResponseDeadlinesOptions;
  readonly #timedOut: (caller: Caller) => void;
  /** Oldest first. */
  readonly #pending: PendingResponses[] = [];
  #overdueBytes = 0;
  #timer: Timer | undefined;

  constructor(options: ResponseDeadlinesOptions, timedOut: (caller: Caller) => void) {
    this.#options = options;
    this.#timedOut = timedOut;
  }

  /** Whether a response has timed out and its commit or leadership check is still outstanding. */
  get hasOverdue(): boolean {
    return this.#overdueBytes > 0;
  }

  /** The memory of the decisions whose responses have timed out, and which still wait for the replicas. */
  get overdueBytes(): number {
    return this.#overdueBytes;
  }

  add(callers: readonly Caller[], recordBytes = 0): PendingResponses {
    const { clock, commitTimeoutMs } = this.#options;
    const bytes = DECISION_BYTES + recordBytes;
    const pending: PendingResponses = {
      until: instantAfter(clock.now(), commitTimeoutMs),
      callers,
      bytes,
      state: 'waiting',
    };
    this.#pending.push(pending);
    this.#timer ??= this.#schedule();
    return pending;
  }

  settle(pending: PendingResponses): void {
    if (pending.state === 'overdue') this.#overdueBytes -= pending.bytes;
    pending.state = 'settled';
    while (this.#pending[0]?.state === 'settled') this.#pending.shift();
  }

  close(): void {
    this.#timer?.cancel();
    this.#pending.length = 0;
  }

  #schedule(): Timer | undefined {
    const [next] = this.#pending;
    return next && this.#options.timers.at(next.until, () => this.#expire());
  }

  #expire(): void {
    const now = this.#options.clock.now();
    while (this.#pending[0] !== undefined && this.#pending[0].until <= now) {
      const pending = this.#pending.shift()!;
      if (pending.state === 'settled') continue;
      pending.state = 'overdue';
      this.#overdueBytes += pending.bytes;
      for (const caller of pending.callers) this.#timedOut(caller);
    }
    this.#timer = this.#schedule();
  }
}
