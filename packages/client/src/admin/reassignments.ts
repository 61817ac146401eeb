import type { MoldauError } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { TopicPartition } from '../record.ts';
import type { Authenticated } from '../required-permission.ts';
import { errorOf, isTransient, partitionError } from './admin-responses.ts';

/** The target of a partition reassignment. */
export interface NewReplicas extends TopicPartition {
  /** The broker ids of the new replicas, preferred leader first. `null` cancels the reassignment in progress. */
  readonly replicas: readonly number[] | null;
}

/** A partition reassignment in progress. Replicas are identified by broker id. */
export interface Reassignment extends TopicPartition {
  /** All current replicas, including those being added and removed. */
  readonly replicas: readonly number[];
  /** The replicas being added. */
  readonly adding: readonly number[];
  /** The replicas that will be removed when the reassignment completes. */
  readonly removing: readonly number[];
}

/** The outcome of starting or canceling the reassignment of one partition. */
export interface ReassignmentResult extends TopicPartition {
  /** Why the request failed for this partition, or undefined if it succeeded. */
  readonly error: MoldauError | undefined;
}

type Altered = messages.client.AlterPartitionReassignmentsResponse;

/** Whether the request changed no partition and a retry may succeed. */
export function nothingAltered({ error, partitions }: Altered): boolean {
  const errors = partitions.map((partition) => partition.error);
  return isTransient(error) || (errors.length > 0 && errors.every(isTransient));
}

export function alteredReassignments(
  { error, message, partitions }: Altered,
  client: Authenticated,
): ReassignmentResult[] {
  const failure = errorOf(error, 'reassigning partitions', message);
  if (failure !== undefined) throw failure;
  return partitions.map(({ message, ...result }) => ({
    topic: result.topic,
    partition: result.partition,
    error: partitionError(result, client, message),
  }));
}

export function listedReassignments({
  error,
  message,
  partitions,
}: messages.client.ListPartitionReassignmentsResponse): Reassignment[] {
  const failure = errorOf(error, 'listing reassignments', message);
  if (failure !== undefined) throw failure;
  return partitions;
}
