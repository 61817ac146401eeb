import type { MoldauError } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { TopicPartition } from '../record.ts';
import type { Authenticated } from '../required-permission.ts';
import { errorOf, isTransient, partitionError } from './admin-answers.ts';

/** Who shall hold a partition, the preferred leader first; null calls off the move under way. */
export interface NewReplicas extends TopicPartition {
  readonly replicas: readonly number[] | null;
}

/** A move under way: `replicas` are all that hold the partition meanwhile, those to come and those to go too. */
export interface Reassignment extends TopicPartition {
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

export interface ReassignmentResult extends TopicPartition {
  readonly error: MoldauError | undefined;
}

type Altered = messages.client.AlterPartitionReassignmentsResponse;

/** Nothing has begun, and may begin in a moment. */
export function nothingAltered({ error, partitions }: Altered): boolean {
  const errors = partitions.map((partition) => partition.error);
  return isTransient(error) || (errors.length > 0 && errors.every(isTransient));
}

export function alteredReassignments(
  { error, message, partitions }: Altered,
  client: Authenticated,
): ReassignmentResult[] {
  const problem = errorOf(error, 'moving partitions', message);
  if (problem !== undefined) throw problem;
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
  const problem = errorOf(error, 'the moves under way', message);
  if (problem !== undefined) throw problem;
  return partitions;
}
