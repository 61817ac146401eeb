import { type ErrorCode, Errors } from '@moldau/core';
import { baseSequenceOf, crcOf, producerEpochOf, producerIdOf } from '@moldau/records';
import { isIdempotent, type TopicIdPartition } from './rejected-batches.ts';

/** These errors depend on the topic's settings or the time, so the same batch could be accepted a moment later. */
const validationErrors: ReadonlySet<ErrorCode> = new Set([
  Errors.MESSAGE_TOO_LARGE,
  Errors.RECORD_LIST_TOO_LARGE,
  Errors.INVALID_RECORD,
  Errors.INVALID_TIMESTAMP,
]);

/** The most batches remembered, which take about 2 MB. The oldest are evicted first. */
const BATCHES_MAX = 10_000;

/**
 * Remembers the SDK's idempotent batches that failed validation, so that every copy of such a batch is rejected too.
 * After a rejection the SDK splits the batch and sends its records in a new producer epoch. If an earlier attempt was
 * delayed on another connection, and a limit was raised meanwhile, the leader would otherwise append both (I1).
 */
export class FinalRejections {
  readonly #errors = new Map<string, ErrorCode>();

  /** Remembers a rejection, provided that the batch is idempotent and `error` is a validation error. */
  add(batch: Buffer, destination: TopicIdPartition, error: ErrorCode): void {
    if (!validationErrors.has(error) || !isIdempotent(batch)) return;
    this.#errors.set(keyOf(batch, destination), error);
    if (this.#errors.size > BATCHES_MAX) this.#errors.delete(this.#errors.keys().next().value!);
  }

  /** The error with which an identical batch was rejected, if any. */
  errorOf(batch: Buffer, destination: TopicIdPartition): ErrorCode | undefined {
    return this.#errors.size > 0 && isIdempotent(batch) ? this.#errors.get(keyOf(batch, destination)) : undefined;
  }
}

function keyOf(batch: Buffer, { topicId, partition }: TopicIdPartition): string {
  // In V8, `join` returns one flat string, which takes less memory than the linked pieces of a template literal.
  return [producerIdOf(batch), producerEpochOf(batch), baseSequenceOf(batch), crcOf(batch), topicId, partition].join();
}
