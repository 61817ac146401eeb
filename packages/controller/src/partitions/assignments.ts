import {
  type ErrorCode,
  Errors,
  type LeaderEpoch,
  NO_LEADER,
  type NodeId,
  type PartitionEpoch,
  type TopicId,
} from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, internedNodes, partitionToRecord } from '@moldau/metadata';
import type { Available } from './partition-control.ts';
import { ReplicaPlacement } from './replica-placement.ts';

/** What a request asked for and cannot have, in words for its sender. */
export interface Refusal {
  readonly error: ErrorCode;
  readonly message: string;
}

export function refusal(error: ErrorCode, message: string): Refusal {
  return { error, message };
}

/** Placement over the registered brokers; one for each request, so that its topics see each other's load. */
export function placementFor(image: ClusterImage, available: Available): ReplicaPlacement {
  return new ReplicaPlacement(
    [...image.brokers.values()].map(({ id, rack }) => ({ id, rack, available: available(id), ...image.loadOf(id) })),
  );
}

/** Fenced brokers may hold replicas, for they come back; but somebody must be there to lead. */
export function replicationFactorFault(
  replicationFactor: number,
  image: ClusterImage,
  available: Available,
): Refusal | undefined {
  if (replicationFactor < 1)
    return refusal(Errors.INVALID_REPLICATION_FACTOR, 'a partition needs at least one replica');
  if (replicationFactor > image.brokers.size)
    return refusal(
      Errors.INVALID_REPLICATION_FACTOR,
      `${replicationFactor} replicas need as many brokers, and ${image.brokers.size} are registered`,
    );
  if ([...image.brokers.keys()].some(available)) return undefined;
  return refusal(Errors.INVALID_REPLICATION_FACTOR, 'no broker is running');
}

/** An assignment by hand: known brokers, none twice, equally many for each partition, one of them running. */
export function assignmentFault(
  assignments: readonly (readonly number[])[],
  replicationFactor: number,
  image: ClusterImage,
  available: Available,
): Refusal | undefined {
  const refuse = (message: string) => refusal(Errors.INVALID_REPLICA_ASSIGNMENT, message);
  for (const [partition, replicas] of assignments.entries()) {
    const fault = replicasFault(replicas, image);
    if (fault !== undefined) return refuse(`partition ${partition}: ${fault}`);
    if (replicas.length !== replicationFactor)
      return refuse(`partition ${partition} has ${replicas.length} replicas, others ${replicationFactor}`);
    if (!replicas.some((id) => available(id as NodeId)))
      return refuse(`no broker of partition ${partition} is running`);
  }
  return undefined;
}

/** Why these brokers cannot hold a partition together, or undefined. */
export function replicasFault(replicas: readonly number[], image: ClusterImage): string | undefined {
  if (replicas.length === 0) return 'there are no replicas';
  if (new Set(replicas).size !== replicas.length) return 'a broker is named twice';
  const unknown = replicas.find((id) => !image.brokers.has(id as NodeId));
  return unknown === undefined ? undefined : `broker ${unknown} is not registered`;
}

/** A new partition: those of its replicas that are running are in sync, for there is nothing to lack yet. */
export function newPartition(
  topicId: TopicId,
  partition: number,
  replicas: readonly NodeId[],
  available: Available,
): MetadataRecord {
  // Shared lists: a request may ask for ten thousand partitions, and their records live until the last is written.
  const isr = internedNodes(replicas.filter(available));
  const nobody = internedNodes([]);
  return partitionToRecord({
    topicId,
    partition,
    replicas: internedNodes(replicas),
    isr,
    elr: nobody,
    lastKnownElr: nobody,
    inDoubt: nobody,
    leader: isr[0] ?? NO_LEADER,
    leaderRecoveryState: 'recovered',
    leaderEpoch: 0 as LeaderEpoch,
    partitionEpoch: 0 as PartitionEpoch,
    adding: nobody,
    removing: nobody,
  });
}
