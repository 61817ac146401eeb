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
import {
  type BrokerRegistration,
  type ClusterImage,
  cordonReason,
  internedNodes,
  isInMaintenance,
  mayReceiveReplicas,
  partitionToRecord,
} from '@moldau/metadata';
import type { Available } from './partition-control.ts';
import { ReplicaPlacement } from './replica-placement.ts';

/** The error code and message with which part of a request is rejected. */
export interface ApiError {
  readonly error: ErrorCode;
  readonly message: string;
}

export function apiError(error: ErrorCode, message: string): ApiError {
  return { error, message };
}

/** Creates a placement over the uncordoned brokers. Use one per request, so that its topics see each other's load. */
export function placementFor(
  image: ClusterImage,
  available: Available,
  brokers: readonly BrokerRegistration[] = uncordonedBrokers(image),
): ReplicaPlacement {
  return new ReplicaPlacement(
    brokers.map(({ id, rack }) => ({
      id,
      rack,
      available: available(id),
      mayStop: isInMaintenance(image, id),
      ...image.loadOf(id),
    })),
  );
}

/** Narrows a request's placement to the brokers with the object store, if the topic is tiered and one lacks it. */
export function tieredPlacement(
  placement: ReplicaPlacement,
  topicId: TopicId,
  replicationFactor: number,
  image: ClusterImage,
  available: Available,
): ReplicaPlacement | ApiError {
  const uncordoned = uncordonedBrokers(image);
  const problem = missingStore(
    uncordoned.map(({ id }) => id),
    topicId,
    image,
  );
  if (problem === undefined) return placement;
  const able = uncordoned.filter(({ hasObjectStore }) => hasObjectStore);
  return able.length >= replicationFactor && able.some(({ id }) => available(id))
    ? placementFor(image, available, able)
    : apiError(Errors.INVALID_REPLICATION_FACTOR, `too few brokers can take the replicas: ${problem}`);
}

/** Returns why one of these brokers cannot get a replica of the topic, if that is tiered. */
export function missingStore(ids: readonly number[], topicId: TopicId, image: ClusterImage): string | undefined {
  if (!image.remote.topics.has(topicId)) return undefined;
  const id = ids.find((each) => !image.brokers.get(each as NodeId)?.hasObjectStore);
  return id === undefined
    ? undefined
    : `broker ${id} has no remote.log.storage.url, which a replica of a tiered topic needs; set it and restart the broker`;
}

function uncordonedBrokers(image: ClusterImage): BrokerRegistration[] {
  return [...image.brokers.values()].filter(({ id }) => mayReceiveReplicas(image, id));
}

/**
 * Fenced brokers count toward the replication factor, because they are expected back. At least one broker must be
 * available, to be the leader.
 */
export function validateReplicationFactor(
  replicationFactor: number,
  image: ClusterImage,
  available: Available,
): ApiError | undefined {
  if (replicationFactor < 1)
    return apiError(Errors.INVALID_REPLICATION_FACTOR, 'a partition needs at least one replica');
  if (replicationFactor > image.brokers.size)
    return apiError(
      Errors.INVALID_REPLICATION_FACTOR,
      `replication factor ${replicationFactor} exceeds the number of registered brokers (${image.brokers.size})`,
    );
  const uncordoned = uncordonedBrokers(image);
  const cordon = firstCordon([...image.brokers.keys()], image);
  if (replicationFactor > uncordoned.length)
    return apiError(
      Errors.INVALID_REPLICATION_FACTOR,
      `replication factor ${replicationFactor} exceeds the number of brokers that may receive replicas (${uncordoned.length}): ${cordon}`,
    );
  if (uncordoned.some(({ id }) => available(id))) return undefined;
  if ([...image.brokers.keys()].some(available))
    return apiError(Errors.INVALID_REPLICATION_FACTOR, `cannot place the replicas on a running broker: ${cordon}`);
  return apiError(Errors.INVALID_REPLICATION_FACTOR, 'cannot place the replicas: no broker is running');
}

/**
 * Validates a manual assignment. Every partition needs the same number of distinct, registered brokers, and one of them
 * must be available.
 */
export function validateAssignment(
  assignments: readonly (readonly number[])[],
  replicationFactor: number,
  image: ClusterImage,
  available: Available,
): ApiError | undefined {
  const reject = (message: string) => apiError(Errors.INVALID_REPLICA_ASSIGNMENT, message);
  for (const [partition, replicas] of assignments.entries()) {
    const failure = validateReplicas(replicas, image);
    if (failure !== undefined) return reject(`partition ${partition}: ${failure}`);
    if (replicas.length !== replicationFactor)
      return reject(
        `partition ${partition} has ${replicas.length} replicas, but the other partitions have ${replicationFactor}`,
      );
    if (!replicas.some((id) => available(id as NodeId)))
      return reject(`none of the brokers assigned to partition ${partition} is running`);
  }
  return undefined;
}

/**
 * Returns why these brokers are not a valid replica list, or undefined if they are. A cordoned broker may keep a replica
 * that is in `existing`, but gets no new one (O1).
 */
export function validateReplicas(
  replicas: readonly number[],
  image: ClusterImage,
  existing: readonly number[] = [],
): string | undefined {
  if (replicas.length === 0) return 'the replica list is empty';
  if (new Set(replicas).size !== replicas.length) return 'a broker is named twice in the replica list';
  const unknown = replicas.find((id) => !image.brokers.has(id as NodeId));
  if (unknown !== undefined) return `broker ${unknown} is not registered`;
  return firstCordon(
    replicas.filter((id) => !existing.includes(id)),
    image,
  );
}

function firstCordon(ids: readonly number[], image: ClusterImage): string | undefined {
  return ids.map((id) => cordonReason(image, id as NodeId)).find((reason) => reason !== undefined);
}

/** Builds the record of a new partition. The log is empty, so all available replicas start in the ISR. */
export function newPartition(
  topicId: TopicId,
  partition: number,
  replicas: readonly NodeId[],
  available: Available,
  pinned: boolean,
  leaderEpoch = 0 as LeaderEpoch,
): MetadataRecord {
  // Intern the lists: one request may create 10,000 partitions, and all their records stay in memory until written.
  const isr = internedNodes(replicas.filter(available));
  const empty = internedNodes([]);
  return partitionToRecord({
    topicId,
    partition,
    replicas: internedNodes(replicas),
    isr,
    elr: empty,
    lastKnownElr: empty,
    inDoubt: empty,
    offline: empty,
    leader: isr[0] ?? NO_LEADER,
    leaderRecoveryState: 'recovered',
    leaderEpoch,
    partitionEpoch: 0 as PartitionEpoch,
    adding: empty,
    removing: empty,
    pinned,
    moveReason: 'none',
  });
}
