import { type ErrorCode, Errors, type Offset } from '@moldau/core';
import { OffsetWaiters } from './offset-waiters.ts';

/** A producer's `acks`: 0 gets no response, 1 waits for the leader's write, and -1 (all) for the high watermark. */
export type Acks = 0 | 1 | -1;

/** One request's waiter. It is notified once for each append that reached the log and needs a response. */
export interface AppendWaiter {
  /** The response has been sent, perhaps after a timeout, so the remaining appends no longer matter. */
  readonly isCompleted: boolean;
  /**
   * Reports the outcome of one append, possibly before `Partition.append` returns. `slot` is the number that was passed
   * to that call to identify the append. `reason` is an optional error message.
   */
  settled(slot: number, error: ErrorCode, reason?: string): void;
}

interface Parked {
  readonly waiter: AppendWaiter;
  readonly slot: number;
  readonly outcome: ErrorCode;
}

/**
 * A partition's appends that are in the log but not yet acknowledged, including duplicates (I4). An error that ends the
 * wait must never imply that nothing was written (docs/internals/produce-errors.md).
 */
export class ParkedAppends {
  /** The acks=1 and acks=all waiters. The queues are created on first use, because many partitions never need them. */
  #forWritten: OffsetWaiters<Parked> | undefined;
  #forCommitted: OffsetWaiters<Parked> | undefined;

  /**
   * Passes `outcome` to the waiter when the written offset (acks=1) or the high watermark (acks=all) reaches `offset`.
   */
  park(offset: Offset, acks: 1 | -1, waiter: AppendWaiter, slot: number, outcome: ErrorCode): void {
    if (acks === 1) this.#forWritten ??= new OffsetWaiters(isCompleted);
    else this.#forCommitted ??= new OffsetWaiters(isCompleted);
    (acks === 1 ? this.#forWritten : this.#forCommitted)!.add(offset, { waiter, slot, outcome });
  }

  written(offset: Offset): void {
    settle(this.#forWritten, offset);
  }

  committed(highWatermark: Offset): void {
    settle(this.#forCommitted, highWatermark);
  }

  /** Fails the acks=all appends, because the ISR has shrunk below `min.insync.replicas`. */
  notEnoughReplicas(): void {
    fail(this.#forCommitted, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
  }

  fail(error: ErrorCode, reason?: string): void {
    fail(this.#forWritten, error, reason);
    fail(this.#forCommitted, error, reason);
  }
}

function isCompleted({ waiter }: Parked): boolean {
  return waiter.isCompleted;
}

function settle(waiters: OffsetWaiters<Parked> | undefined, position: Offset): void {
  if (waiters === undefined) return;
  for (let next = waiters.take(position); next !== undefined; next = waiters.take(position)) {
    next.waiter.settled(next.slot, next.outcome);
  }
}

function fail(waiters: OffsetWaiters<Parked> | undefined, error: ErrorCode, reason?: string): void {
  for (const { waiter, slot } of waiters?.takeAll() ?? []) waiter.settled(slot, error, reason);
}
