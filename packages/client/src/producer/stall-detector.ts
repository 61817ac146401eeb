import { type ErrorName, type Instant, MoldauError } from '@moldau/core';
import type { PartitionQueue } from './partition-queue.ts';

/** What to do where the error does not say it. */
export const LOOK_FOR_CAUSE = 'moldau doctor or the logs of the brokers may say why';
/** Longer than an election should take. */
const PATIENCE_MS = 3000;
/** A disk that takes nothing for so long is not just slow, and waits for somebody to see to it. */
const DISK_PATIENCE_MS = 1000;

/** Finds partitions whose records stand still, though none is given up yet: whoever waits may be able to help. */
export class StallDetector {
  readonly #quietSince = new Map<PartitionQueue, Instant>();
  /** The last cause that was told, until the next acknowledgement. */
  readonly #told = new Map<PartitionQueue, ErrorName>();

  acknowledged(partition: PartitionQueue, now: Instant): void {
    this.#quietSince.set(partition, now);
    this.#told.delete(partition);
  }

  /** What to tell, once for each cause, or when to ask again. */
  review(partition: PartitionQueue, now: Instant): MoldauError | Instant | undefined {
    const { oldest } = partition;
    if (oldest === undefined) return undefined;
    const { problem, takenAt } = oldest;
    const cause = problem?.error ?? 'REQUEST_TIMED_OUT';
    if (this.#told.get(partition) === cause) return undefined;
    const patienceMs = cause === 'KAFKA_STORAGE_ERROR' ? DISK_PATIENCE_MS : PATIENCE_MS;
    const since = Math.max(takenAt, this.#quietSince.get(partition) ?? 0);
    if (now < since + patienceMs) return (since + patienceMs) as Instant;
    this.#told.set(partition, cause);
    if (problem?.hint !== undefined) return problem;
    const what = `${partition.topic}-${partition.partition}`;
    return new MoldauError(cause, what, { hint: LOOK_FOR_CAUSE, cause: problem });
  }
}
