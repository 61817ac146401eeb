import type { DeadlineScheduler, Expiring, WheelEntry } from '@moldau/core';
import { type ErrorCode, Errors, errorInfo, type Timestamp, type TopicId } from '@moldau/core';
import { HEADER_BYTES, isTransactional } from '@moldau/records';
import type { BatchInspection } from '@moldau/storage';
import type { Partition } from '../partition.ts';
import type { LeaderAppend } from '../replica-log.ts';
import type { FinalRejections } from './final-rejections.ts';
import type { Acks, AppendWaiter } from './parked-appends.ts';
import { rejectedAppend } from './rejected-append.ts';
import { isIdempotent, type RejectedBatches, type TopicIdPartition } from './rejected-batches.ts';
import type { WriteHold } from './write-hold.ts';

/** The batches of a Produce request, one per partition. */
export interface AppendRequest {
  readonly acks: Acks;
  readonly timeoutMs: number;
  /** The client's transaction protocol version, or 0 where it does not matter. */
  readonly transactionVersion?: number;
  /**
   * True for Moldau's SDK, which does not need a batch that failed validation to be appended later, so every copy of
   * it can be rejected. False for Kafka clients, which may send an identical batch for new records.
   */
  readonly rejectionsAreFinal?: boolean;
  /** Called once no batch waits for its append. From then on the request's memory is not read again. */
  readonly consumed?: () => void;
  readonly partitions: readonly (TopicIdPartition & {
    readonly batches: Buffer;
    readonly inspection?: BatchInspection | undefined;
  })[];
}

export interface AppendTarget {
  readonly rejectedBatches: RejectedBatches;
  readonly finalRejections: FinalRejections;
  /** Returns undefined if this broker has no replica of the partition. */
  partition(topicId: TopicId, partition: number): Partition | undefined;
  /** Calls `done` with true if this broker still leads the partition. */
  confirmLeadership(partition: Partition, done: (leads: boolean) => void): void;
}

/** A Produce request that waits until each of its appends has satisfied `acks` or failed, or until it times out. */
export class DelayedAppend implements AppendWaiter, Expiring {
  readonly #scheduler: DeadlineScheduler;
  /**
   * The response callback. It is cleared once called, because it references the whole request, and a partition may keep
   * this object after a timeout.
   */
  #done: ((results: LeaderAppend[]) => void) | undefined;
  readonly #results: LeaderAppend[] = [];
  readonly #outcomes: (ErrorCode | undefined)[] = [];
  /** The error message for each partition of the request, by its index (`slot`). Most errors have none. */
  readonly #reasons: (string | undefined)[] = [];
  /** The number of incomplete appends, plus one until `start` has issued them all. */
  #open = 1;
  /** The number of batches that a handover holds, plus one until `start` has issued them all. */
  #unappended = 1;
  #timeout: WheelEntry | undefined;

  constructor(scheduler: DeadlineScheduler, done: (results: LeaderAppend[]) => void) {
    this.#scheduler = scheduler;
    this.#done = done;
  }

  get isCompleted(): boolean {
    return this.#done === undefined;
  }

  start(request: AppendRequest, target: AppendTarget, wall: Timestamp): void {
    const { partitions, timeoutMs } = request;
    this.#open += partitions.length;
    for (const [slot, entry] of partitions.entries()) {
      const partition = target.partition(entry.topicId, entry.partition);
      if (partition?.handover === undefined || !this.#hold(partition.handover, request, slot, target, wall))
        this.#append(partition, request, slot, target, wall);
    }
    if (--this.#unappended === 0) request.consumed?.();
    if (this.#open > 1) this.#timeout = this.#scheduler.after(timeoutMs, this);
    this.#close();
  }

  /**
   * Leaves the append to the end of the handover's hold, and returns true. A transactional batch cannot wait, because
   * its marker could overtake it. The partition acknowledges it only at the high watermark.
   */
  #hold(handover: WriteHold, request: AppendRequest, slot: number, target: AppendTarget, wall: Timestamp): boolean {
    const entry = request.partitions[slot]!;
    if (isIdempotent(entry.batches) && isTransactional(entry.batches)) return false;
    const heldAt = this.#scheduler.now();
    // After a timeout the request's memory is reused, so the header is copied for the producer's later batches.
    const header = Buffer.from(entry.batches.subarray(0, HEADER_BYTES));
    this.#results[slot] = rejectedAppend(Errors.REQUEST_TIMED_OUT);
    const isHeld = handover.hold(() => {
      if (this.#outcomes[slot] !== undefined) return target.rejectedBatches.add(header, entry);
      const later = (wall + Math.floor(this.#scheduler.now() - heldAt)) as Timestamp;
      this.#append(target.partition(entry.topicId, entry.partition), request, slot, target, later);
      if (--this.#unappended === 0) request.consumed?.();
    });
    if (isHeld) this.#unappended++;
    return isHeld;
  }

  #append(
    partition: Partition | undefined,
    request: AppendRequest,
    slot: number,
    target: AppendTarget,
    wall: Timestamp,
  ): void {
    const { acks, transactionVersion } = request;
    const entry = request.partitions[slot]!;
    const finalRejections = request.rejectionsAreFinal ? target.finalRejections : undefined;
    // The client may learn of a new partition before this broker does. Remember the rejection, so that the producer's
    // later batches cannot overtake this one.
    if (partition === undefined) target.rejectedBatches.add(entry.batches, entry);
    // If an identical batch was rejected before, pass that error to the log as a failed validation. The log still
    // reports a duplicate if it has the batch.
    const inspection = finalRejections?.rejectionOf(entry.batches, entry) ?? entry.inspection;
    this.#open++; // The partition may settle the append before it returns the result.
    const result = partition?.append(entry.batches, acks, wall, this, slot, transactionVersion, inspection);
    this.#results[slot] = result ?? rejectedAppend(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    const { error } = this.#results[slot];
    finalRejections?.add(entry.batches, entry, this.#results[slot]);
    // An idempotent producer takes a non-retriable error as proof that the batch is not in the log, and may resend
    // its records in a new epoch. A deposed leader cannot prove that, because its successor may have the batch (I1).
    // Nor can a new leader while its predecessor may be elected again with the batch. So check both first.
    if (acks !== 0 && isFinalRejection(error) && isIdempotent(entry.batches))
      target.confirmLeadership(partition!, (leads) =>
        this.settled(slot, leads && hasConverged(partition!) ? error : Errors.NOT_LEADER_OR_FOLLOWER),
      );
    else if (acks === 0 || error !== Errors.NONE) this.settled(slot, error);
    this.#close();
  }

  settled(slot: number, error: ErrorCode, reason?: string): void {
    if (this.#outcomes[slot] !== undefined) return; // It has already timed out.
    this.#outcomes[slot] = error;
    if (reason !== undefined) this.#reasons[slot] = reason;
    this.#close();
  }

  expired(): void {
    this.#timeout = undefined;
    for (const slot of this.#results.keys()) this.settled(slot, Errors.REQUEST_TIMED_OUT);
  }

  #close(): void {
    if (--this.#open > 0) return;
    if (this.#timeout !== undefined) this.#scheduler.cancel(this.#timeout);
    const done = this.#done!;
    this.#done = undefined;
    done(this.#results.map((result, slot) => withError(result, this.#outcomes[slot]!, this.#reasons[slot])));
  }
}

function isFinalRejection(error: ErrorCode): boolean {
  return error !== Errors.NONE && !errorInfo(error).retriable;
}

function hasConverged({ role, minInsyncReplicas }: Partition): boolean {
  return role.kind === 'leader' && !role.mayHaveDivergentReplica(minInsyncReplicas);
}

function withError(result: LeaderAppend, error: ErrorCode, message: string | undefined): LeaderAppend {
  return result.error === error ? result : { ...result, error, message };
}
