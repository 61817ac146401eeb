import { type ErrorCode, Errors } from '@moldau/core';
import { baseSequenceOf, crcOf, producerEpochOf, producerIdOf } from '@moldau/records';
import type { LeaderAppend } from '../replica-log.ts';
import { isIdempotent, type TopicIdPartition } from './rejected-batches.ts';

/** These errors depend on the topic's settings or the time, so the same batch could be accepted a moment later. */
const validationErrors: ReadonlySet<ErrorCode> = new Set([
  Errors.MESSAGE_TOO_LARGE,
  Errors.RECORD_LIST_TOO_LARGE,
  Errors.INVALID_RECORD,
  Errors.INVALID_TIMESTAMP,
]);

/** The most batches remembered, which take a few MB. The oldest are evicted first. */
const BATCHES_MAX = 10_000;

interface Rejection {
  readonly error: ErrorCode;
  readonly message: string;
}

/**
 * Remembers the SDK's idempotent batches that failed validation, so that every copy of such a batch is rejected too.
 * After a rejection, older SDKs send the batch's records in a new producer epoch without fencing its earlier attempts.
 * If one was delayed on another connection, and a limit was raised meanwhile, the leader would append both (I1).
 */
export class FinalRejections {
  readonly #rejections = new Map<string, Rejection>();

  /** Remembers a rejection, provided that the batch is idempotent and `error` is a validation error. */
  add(batch: Buffer, destination: TopicIdPartition, { error, message = '' }: LeaderAppend): void {
    if (!validationErrors.has(error) || !isIdempotent(batch)) return;
    this.#rejections.set(keyOf(batch, destination), { error, message });
    if (this.#rejections.size > BATCHES_MAX) this.#rejections.delete(this.#rejections.keys().next().value!);
  }

  /** The error and message with which an identical batch was rejected, if any. */
  rejectionOf(batch: Buffer, destination: TopicIdPartition): Rejection | undefined {
    if (this.#rejections.size === 0 || !isIdempotent(batch)) return undefined;
    return this.#rejections.get(keyOf(batch, destination));
  }
}

function keyOf(batch: Buffer, { topicId, partition }: TopicIdPartition): string {
  // In V8, `join` returns one flat string, which takes less memory than the linked pieces of a template literal.
  return [producerIdOf(batch), producerEpochOf(batch), baseSequenceOf(batch), crcOf(batch), topicId, partition].join();
}
