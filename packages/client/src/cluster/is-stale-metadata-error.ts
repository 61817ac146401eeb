import { type ErrorCode, Errors } from '@moldau/core';

const errors: ReadonlySet<number> = new Set<ErrorCode>([
  Errors.NOT_LEADER_OR_FOLLOWER,
  Errors.LEADER_NOT_AVAILABLE,
  Errors.REPLICA_NOT_AVAILABLE,
  Errors.UNKNOWN_TOPIC_OR_PARTITION,
  Errors.UNKNOWN_TOPIC_ID,
  Errors.INCONSISTENT_TOPIC_ID,
  Errors.KAFKA_STORAGE_ERROR,
  Errors.FENCED_LEADER_EPOCH,
  Errors.UNKNOWN_LEADER_EPOCH,
]);

/** Whether the error means that the client's or the broker's metadata about the partition's leader is out of date. */
export function isStaleMetadataError(error: number): boolean {
  return errors.has(error);
}
