import type { DeadlineScheduler, Expiring, WheelEntry } from '@moldau/core';
import { type ErrorCode, Errors, type Instant, type Timestamp, type TopicId } from '@moldau/core';
import type { BatchInspection } from '@moldau/storage';
import { type Partition, refusal } from '../partition.ts';
import type { LeaderAppend } from '../replica-log.ts';
import type { Acks, AppendWaiter } from './parked-appends.ts';
import type { RejectedBatches, TopicIdPartition } from './rejected-batches.ts';

/** One record batch for each of several partitions, as a Produce request brings them. */
export interface AppendRequest {
  readonly acks: Acks;
  readonly timeoutMs: number;
  /** That the client speaks; 0 where it does not matter. */
  readonly transactionVersion?: number;
  readonly partitions: readonly (TopicIdPartition & {
    readonly batches: Buffer;
    readonly inspection?: BatchInspection | undefined;
  })[];
}

/** Where the batches go. */
export interface AppendTarget {
  readonly rejectedBatches: RejectedBatches;
  /** Undefined: this broker has no replica of it. */
  partition(topicId: TopicId, partition: number): Partition | undefined;
}

/** The appends of one request: answers when each of them has what `acks` asks for or has failed, or when time is up. */
export class DelayedAppend implements AppendWaiter, Expiring {
  readonly #scheduler: DeadlineScheduler;
  /** Undefined once called: it holds the whole request, and partitions keep this waiter for longer after a timeout. */
  #done: ((answers: LeaderAppend[]) => void) | undefined;
  readonly #answers: LeaderAppend[] = [];
  readonly #outcomes: (ErrorCode | undefined)[] = [];
  /** Few outcomes have one. */
  readonly #reasons: (string | undefined)[] = [];
  /** Appends without an outcome, and one more until all have been made. */
  #open = 1;
  #timeout: WheelEntry | undefined;

  constructor(scheduler: DeadlineScheduler, done: (answers: LeaderAppend[]) => void) {
    this.#scheduler = scheduler;
    this.#done = done;
  }

  get isCompleted(): boolean {
    return this.#done === undefined;
  }

  start(request: AppendRequest, target: AppendTarget, wall: Timestamp): void {
    const { acks, partitions, timeoutMs, transactionVersion } = request;
    this.#open += partitions.length;
    for (const [slot, place] of partitions.entries()) {
      const partition = target.partition(place.topicId, place.partition);
      // The cluster may have told the client of a partition before it tells this broker.
      if (partition === undefined) target.rejectedBatches.add(place.batches, place);
      const answer = partition?.append(place.batches, acks, wall, this, slot, transactionVersion, place.inspection);
      this.#answers[slot] = answer ?? refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION);
      if (acks === 0 || this.#answers[slot].error !== Errors.NONE) this.settled(slot, this.#answers[slot].error);
    }
    if (this.#open > 1) this.#timeout = this.#scheduler.at((this.#scheduler.now() + timeoutMs) as Instant, this);
    this.#close();
  }

  settled(slot: number, error: ErrorCode, reason?: string): void {
    if (this.#outcomes[slot] !== undefined) return; // after the timeout
    this.#outcomes[slot] = error;
    if (reason !== undefined) this.#reasons[slot] = reason;
    this.#close();
  }

  expired(): void {
    this.#timeout = undefined;
    for (const slot of this.#answers.keys()) this.settled(slot, Errors.REQUEST_TIMED_OUT);
  }

  #close(): void {
    if (--this.#open > 0) return;
    if (this.#timeout !== undefined) this.#scheduler.cancel(this.#timeout);
    const done = this.#done!;
    this.#done = undefined;
    done(this.#answers.map((answer, slot) => withError(answer, this.#outcomes[slot]!, this.#reasons[slot])));
  }
}

function withError(answer: LeaderAppend, error: ErrorCode, message: string | undefined): LeaderAppend {
  return answer.error === error ? answer : { ...answer, error, message };
}
