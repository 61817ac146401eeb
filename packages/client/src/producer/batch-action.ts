import { type ErrorCode, Errors, errorInfo } from '@moldau/core';
import { isStaleMetadataError } from '../cluster/is-stale-metadata-error.ts';

/** What becomes of a batch after a broker's answer. */
export type BatchAction =
  | 'acknowledged'
  /** The same again after a pause. */
  | 'retry'
  /** The same again to the leader, wherever that is now. */
  | 'seek-leader'
  /** Not in the log, and the broker expects another number. */
  | 'renumber'
  /** Again in halves. */
  | 'split'
  | 'failed';

/** Refused for its size, or for a record that may be any of it. */
const divisible: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.MESSAGE_TOO_LARGE,
  Errors.RECORD_LIST_TOO_LARGE,
  Errors.INVALID_RECORD,
  Errors.INVALID_TIMESTAMP,
]);

const unexpectedNumber: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
  Errors.UNKNOWN_PRODUCER_ID,
  Errors.INVALID_PRODUCER_EPOCH,
]);

/**
 * `first`: no older batch of the partition is open. A later one is refused for its number when an older one did not arrive,
 * and just goes again after it. Brokers recognise the last five batches, so a first one with a wrong number is not there.
 */
export function batchActionFor(
  error: number,
  batch: { readonly first: boolean; readonly records: number },
): BatchAction {
  if (error === Errors.NONE || error === Errors.DUPLICATE_SEQUENCE_NUMBER) return 'acknowledged';
  if (unexpectedNumber.has(error)) return batch.first ? 'renumber' : 'retry';
  if (isStaleMetadataError(error)) return 'seek-leader';
  if (divisible.has(error) && batch.records > 1) return 'split';
  return errorInfo(error).retriable ? 'retry' : 'failed';
}
