import { type ErrorName, type Instant, instantAfter, MoldauError, partitionName } from '@moldau/core';
import type { PartitionQueue } from './partition-queue.ts';

/** A partition counts as stalled after this long without an acknowledgement. A leader election should take less. */
const STALL_MS = 3000;
/** A storage error that lasts this long needs an operator, so it is reported sooner. */
const DISK_STALL_MS = 1000;

/** Detects partitions that make no progress, so that the application learns the cause before the records time out. */
export class StallDetector {
  readonly #lastAcknowledgedAt = new Map<PartitionQueue, Instant>();
  /** The last cause reported for each partition since its last acknowledgement. */
  readonly #reported = new Map<PartitionQueue, ErrorName>();

  readonly #hint: string;

  /** `hint` is for errors that have none of their own. */
  constructor(hint: string) {
    this.#hint = hint;
  }

  acknowledged(partition: PartitionQueue, now: Instant): void {
    this.#lastAcknowledgedAt.set(partition, now);
    this.#reported.delete(partition);
  }

  /** Returns the error to report (once per cause), or the time at which to check again. */
  review(partition: PartitionQueue, now: Instant): MoldauError | Instant | undefined {
    const { oldest } = partition;
    if (oldest === undefined) return undefined;
    const { lastError, acceptedAt } = oldest;
    const cause = lastError?.error ?? 'REQUEST_TIMED_OUT';
    if (this.#reported.get(partition) === cause) return undefined;
    const stallMs = cause === 'KAFKA_STORAGE_ERROR' ? DISK_STALL_MS : STALL_MS;
    const since = Math.max(acceptedAt, this.#lastAcknowledgedAt.get(partition) ?? 0);
    if (now < since + stallMs) return instantAfter(since, stallMs);
    this.#reported.set(partition, cause);
    if (lastError?.hint !== undefined) return lastError;
    const what = partitionName(partition);
    return new MoldauError(cause, what, { hint: this.#hint, cause: lastError });
  }
}
