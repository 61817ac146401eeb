import { type ErrorCode, Errors, errorInfo } from '@moldau/core';
import { isStaleMetadataError } from '../cluster/is-stale-metadata-error.ts';

/** What the producer does with a batch after a Produce response. */
export type BatchAction =
  | 'acknowledged'
  /** Send it again after a backoff. */
  | 'retry'
  /** Refresh the metadata, and send it again to the current leader. */
  | 'find-leader'
  /** Send it again with a new sequence number, because it is not in the log and the broker expects another one. */
  | 'renumber'
  /** Split it in half, and send both parts. */
  | 'split'
  | 'failed';

/** Errors caused by the batch's size or by one of its records, so that a part of it may succeed. */
const splittableErrors: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.MESSAGE_TOO_LARGE,
  Errors.RECORD_LIST_TOO_LARGE,
  Errors.INVALID_RECORD,
  Errors.INVALID_TIMESTAMP,
]);

const sequenceErrors: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
  Errors.UNKNOWN_PRODUCER_ID,
  Errors.INVALID_PRODUCER_EPOCH,
]);

/** After these responses the batch is or may be in the log. */
const inconclusiveErrors: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.NONE,
  Errors.DUPLICATE_SEQUENCE_NUMBER,
  Errors.REQUEST_TIMED_OUT,
  Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  Errors.NETWORK_EXCEPTION,
]);

/**
 * Whether the response ends its attempt. NOT_LEADER_OR_FOLLOWER does so even after an append, because the new leader
 * rejects the retry only when no replica can commit that append. Kafka's leaders do not confirm their leadership
 * before they reject a batch, so there such an error leaves the outcome unknown.
 */
export function isRejection(error: number, isKafka = false): boolean {
  if (isKafka && (isStaleMetadataError(error) || error === Errors.UNKNOWN_SERVER_ERROR)) return false;
  return !inconclusiveErrors.has(error);
}

/**
 * Chooses the action for a batch's error code. `first` means that the partition has no older unacknowledged batch. A
 * later batch gets a sequence error when an older one did not arrive, so it is simply retried. A first batch with that
 * error is not in the log, or the broker would have recognized it as a duplicate, so it can be renumbered.
 * Before a batch is split or renumbered, a `SequenceFence` deals with its earlier attempts.
 */
export function batchActionFor(
  error: number,
  batch: { readonly first: boolean; readonly records: number },
): BatchAction {
  if (error === Errors.NONE || error === Errors.DUPLICATE_SEQUENCE_NUMBER) return 'acknowledged';
  if (sequenceErrors.has(error)) return batch.first ? 'renumber' : 'retry';
  if (isStaleMetadataError(error)) return 'find-leader';
  if (splittableErrors.has(error) && batch.records > 1) return 'split';
  return errorInfo(error).retriable ? 'retry' : 'failed';
}
