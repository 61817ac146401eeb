import {
  type ErrorCode,
  Errors,
  type Instant,
  type IoError,
  type LeaderEpoch,
  type Offset,
  type Timer,
  type Timestamp,
} from '@moldau/core';
import { batchBytes, nextOffset, stampBatch } from '@moldau/records';
import type { ShardLog, ShardRead } from '../runtime/shard-log.ts';

/** One partition of an internal topic and a clock, both controlled by the test. Appended records survive elections. */
export class FakeShardLog implements ShardLog {
  readonly batches: Buffer[] = [];
  leaderEpoch = 0 as LeaderEpoch;
  epochStart = 0 as Offset;
  startOffset = 0 as Offset;
  endOffset = 0 as Offset;
  highWatermark = 0 as Offset;
  maxBytes = 1_000_000;
  pinned = 0;
  /** The error that the next appends return. */
  appendError: ErrorCode = Errors.NONE;
  isCold = false;
  readonly proofs: ((leads: boolean) => void)[] = [];
  readonly clock = { now: () => this.#now, wall: () => this.#now as number as Timestamp };
  readonly timers = { at: (deadline: Instant, callback: () => void) => this.#at(deadline, callback) };
  #now = 1_000 as Instant;
  #timers: { readonly deadline: Instant; readonly callback: () => void }[] = [];

  /** Starts a new leader epoch at the end of the log. */
  elect(): void {
    this.leaderEpoch++;
    this.epochStart = this.endOffset;
  }

  append(batches: Buffer): ErrorCode {
    if (this.appendError !== Errors.NONE) return this.appendError;
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      stampBatch(batches, at, this.endOffset, this.leaderEpoch);
      this.endOffset = nextOffset(batches, at);
    }
    this.batches.push(batches);
    return Errors.NONE;
  }

  read(from: Offset): ShardRead {
    if (this.isCold) return { kind: 'cold' };
    const batches = this.batches.filter((batch) => nextOffset(batch) > from);
    return { kind: 'served', batches, next: this.endOffset };
  }

  load(_from: Offset, _maxBytes: number, done: (error: IoError | null) => void): void {
    this.isCold = false;
    this.#at(this.#now, () => done(null));
  }

  confirm(done: (leads: boolean) => void): void {
    this.proofs.push(done);
  }

  /** Advances the clock and fires the timers in order. */
  advance(ms: number): void {
    const end = this.#now + ms;
    for (;;) {
      const [next] = this.#timers.toSorted((a, b) => a.deadline - b.deadline);
      if (next === undefined || next.deadline > end) break;
      this.#timers.splice(this.#timers.indexOf(next), 1);
      this.#now = Math.max(this.#now, next.deadline) as Instant;
      next.callback();
    }
    this.#now = end as Instant;
  }

  get waitingTimers(): number {
    return this.#timers.length;
  }

  #at(deadline: Instant, callback: () => void): Timer {
    const timer = { deadline: Math.max(deadline, this.#now) as Instant, callback };
    this.#timers.push(timer);
    return {
      cancel: () => {
        this.#timers = this.#timers.filter((other) => other !== timer);
      },
    };
  }
}
