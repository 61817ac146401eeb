import { type ErrorCode, Errors } from '@moldau/core';

/** Maps append errors to the errors that make a client find the coordinator again or retry later. */
const clientErrors = new Map<ErrorCode, ErrorCode>([
  [Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.REQUEST_TIMED_OUT, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.NOT_ENOUGH_REPLICAS, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, Errors.COORDINATOR_NOT_AVAILABLE],
  [Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_COORDINATOR],
  [Errors.FENCED_LEADER_EPOCH, Errors.NOT_COORDINATOR],
  [Errors.KAFKA_STORAGE_ERROR, Errors.NOT_COORDINATOR],
  // For transactional records: the producer is fenced, its transaction has ended, or the previous one is still
  // completing.
  [Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_PRODUCER_EPOCH],
  [Errors.INVALID_TXN_STATE, Errors.INVALID_TXN_STATE],
  [Errors.CONCURRENT_TRANSACTIONS, Errors.COORDINATOR_LOAD_IN_PROGRESS],
]);

export function coordinatorError(appendError: ErrorCode): ErrorCode {
  return clientErrors.get(appendError) ?? Errors.UNKNOWN_SERVER_ERROR;
}
