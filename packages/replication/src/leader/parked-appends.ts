import { type ErrorCode, Errors, type Offset } from '@moldau/core';
import { OffsetWaiters } from './offset-waiters.ts';

/** 0: no answer wanted; 1: written by the leader; -1 (all): flushed by every in-sync replica. */
export type Acks = 0 | 1 | -1;

/** Waits for appends; one object per request, told once for each append that succeeded and wanted an answer. */
export interface AppendWaiter {
  /** The request was answered, perhaps because its time was up: nothing it waited for matters any more. */
  readonly isCompleted: boolean;
  /** `slot` is what the append was given. May come before that append returns. `reason`: more than the error says. */
  settled(slot: number, error: ErrorCode, reason?: string): void;
}

interface Parked {
  readonly waiter: AppendWaiter;
  readonly slot: number;
  readonly outcome: ErrorCode;
}

/**
 * Appends to one partition that are in the log but not yet acknowledged, duplicates among them (I4). Whatever ends
 * the wait, the error must not say that nothing was written (docs/produce-errors.md).
 */
export class ParkedAppends {
  /** Both made for the first who waits: most partitions of a large cluster never see one. */
  #forWritten: OffsetWaiters<Parked> | undefined;
  #forCommitted: OffsetWaiters<Parked> | undefined;

  /** The waiter is told `outcome` when the leader's written end, or with acks=all the HighWatermark, reaches `offset`. */
  park(offset: Offset, acks: 1 | -1, waiter: AppendWaiter, slot: number, outcome: ErrorCode): void {
    this.#forWritten ??= new OffsetWaiters(isCompleted);
    this.#forCommitted ??= new OffsetWaiters(isCompleted);
    (acks === 1 ? this.#forWritten : this.#forCommitted).add(offset, { waiter, slot, outcome });
  }

  written(offset: Offset): void {
    settle(this.#forWritten, offset);
  }

  committed(highWatermark: Offset): void {
    settle(this.#forCommitted, highWatermark);
  }

  /** The in-sync replicas have become too few for acks=all. */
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
