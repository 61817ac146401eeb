import { type ErrorCode, Errors, type IoError, type LeaderEpoch, type Offset } from '@moldau/core';
import { batchBytes, nextOffset, stampBatch } from '@moldau/records';
import { VirtualTime } from '@moldau/test-kit';
import type { ShardLog, ShardRead } from '../runtime/shard-log.ts';

/** One partition of an internal topic and a clock, both controlled by the test. Appended records survive elections. */
export class FakeShardLog implements ShardLog {
  readonly batches: Buffer[] = [];
  leaderEpoch = 0 as LeaderEpoch;
  loadEndOffset = 0 as Offset;
  startOffset = 0 as Offset;
  endOffset = 0 as Offset;
  highWatermark = 0 as Offset;
  maxBytes = 1_000_000;
  pinned = 0;
  /** The error that the next appends return. */
  appendError: ErrorCode = Errors.NONE;
  isCold = false;
  readonly proofs: ((leads: boolean) => void)[] = [];
  readonly clock = new VirtualTime({ now: 1_000 });
  readonly timers = this.clock;

  /** Starts a new leader epoch at the end of the log. */
  elect(): void {
    this.leaderEpoch++;
    this.loadEndOffset = this.endOffset;
  }

  reopen(): ShardLog {
    this.loadEndOffset = this.endOffset;
    return this;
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
    this.timers.after(0, () => done(null));
  }

  confirm(done: (leads: boolean) => void): void {
    this.proofs.push(done);
  }

  /** Advances the clock and fires the timers in order. */
  advance(ms: number): void {
    this.clock.advance(ms);
  }

  get waitingTimers(): number {
    return this.timers.pending;
  }
}
