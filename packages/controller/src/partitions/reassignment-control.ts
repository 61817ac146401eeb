import { Errors, type Instant, NO_LEADER, type NodeId } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  effectiveMinInsyncReplicas,
  hasOperations,
  type PartitionRegistration,
  type TopicImage,
} from '@moldau/metadata';
import { type Decision, joinAll, type Outcome, respond } from '../decision.ts';
import { type ApiError, apiError, missingStore, validateReplicas } from './assignments.ts';
import type { PartitionControl } from './partition-control.ts';
import {
  type Assignment,
  canceledReassignment,
  isReassigning,
  originalReplicas,
  startedReassignment,
} from './reassignment.ts';
import { afterHandovers, notHandedOver } from './wanted-handovers.ts';

type AlterRequest = RequestOf<'alterPartitionReassignments'>;

/**
 * Starts or cancels partition reassignments (KIP-455). The response only confirms the start; a reassignment completes
 * once the new replicas are in sync. A new target replaces the one in progress. If that or a cancellation drops a
 * leader, the whole request waits for the handover, and is then decided again with `hasWaited`.
 */
export function alterPartitionReassignments(
  request: AlterRequest,
  image: ClusterImage,
  control: PartitionControl,
  now: Instant,
  hasWaited: boolean,
): Decision<ResponseInputOf<'alterPartitionReassignments'>> {
  const waiting: PartitionRegistration[] = [];
  const outcomes: Outcome[] = [];
  const seen = new Set<PartitionRegistration>();
  const { allowReplicationFactorChange } = request;
  const responses = request.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => {
      const partition = image.topicNamed(name)?.partitions[partitionIndex];
      const wanted = seen.has(partition!)
        ? apiError(Errors.INVALID_REQUEST, 'the request lists this partition twice')
        : assignmentFor(partition, replicas as readonly NodeId[] | null, allowReplicationFactorChange, image);
      if ('error' in wanted) return { partitionIndex, errorCode: wanted.error, errorMessage: wanted.message };
      seen.add(partition!);
      if (control.awaitsHandover(partition!, wanted, now)) {
        waiting.push(partition!);
        return { partitionIndex, errorCode: Errors.REQUEST_TIMED_OUT, errorMessage: notHandedOver(partition!) };
      }
      const pins = replicas !== null && !request.withoutPin && hasOperations(image);
      const update = { assignment: wanted, ...(pins && { pinned: true }) };
      outcomes.push(control.resolve(partition!, update, control.available, now));
      return { partitionIndex, errorCode: Errors.NONE, errorMessage: null };
    }),
  }));
  if (waiting.length > 0 && !hasWaited) return afterHandovers(waiting, request);
  for (const partition of waiting) control.handovers.dropIntent(partition);
  const header = { throttleTimeMs: 0, allowReplicationFactorChange, errorCode: Errors.NONE, errorMessage: null };
  return respond({ ...header, responses }, joinAll(outcomes), { everywhere: true });
}

/** Lists the reassignments in progress, for the requested partitions or for all. */
export function listPartitionReassignments(
  request: RequestOf<'listPartitionReassignments'>,
  image: ClusterImage,
): Decision<ResponseInputOf<'listPartitionReassignments'>> {
  const requested: Iterable<Pick<TopicImage, 'name' | 'partitions'>> =
    request.topics?.map(({ name, partitionIndexes }) => {
      const topic = image.topicNamed(name);
      return { name, partitions: partitionIndexes.flatMap((index) => topic?.partitions[index] ?? []) };
    }) ?? image.topics.values();
  const topics = Array.from(requested, ({ name, partitions }) => ({
    name,
    partitions: partitions.filter(isReassigning).map(({ partition, replicas, adding, removing, moveReason }) => ({
      partitionIndex: partition,
      replicas: [...replicas],
      addingReplicas: [...adding],
      removingReplicas: [...removing],
      ...(moveReason !== 'none' && { isBalancerMove: true }),
    })),
  })).filter(({ partitions }) => partitions.length > 0);
  return respond({ throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: null, topics });
}

/** A null `target` cancels the reassignment and restores the original replicas. */
function assignmentFor(
  partition: PartitionRegistration | undefined,
  target: readonly NodeId[] | null,
  mayChangeFactor: boolean,
  image: ClusterImage,
): Assignment | ApiError {
  if (partition === undefined)
    return apiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, 'there is no such partition to reassign');
  if (target === null && !isReassigning(partition))
    return apiError(Errors.NO_REASSIGNMENT_IN_PROGRESS, 'the partition has no reassignment in progress');
  const original = originalReplicas(partition);
  const added = target?.filter((id) => !original.includes(id)) ?? [];
  const failure =
    target === null
      ? undefined
      : (validateReplicas(target, image, original) ?? missingStore(added, partition.topicId, image));
  if (failure !== undefined) return apiError(Errors.INVALID_REPLICA_ASSIGNMENT, failure);
  const { length } = original;
  if (target !== null && target.length !== length && !mayChangeFactor)
    return apiError(
      Errors.INVALID_REPLICATION_FACTOR,
      `the replication factor would change from ${length} to ${target.length}, which the request does not allow`,
    );
  const assignment = target === null ? canceledReassignment(partition) : startedReassignment(partition, target);
  return validateRemainingReplicas(partition, assignment, image) ?? assignment;
}

/**
 * Canceling or replacing a reassignment drops the replicas that it was adding at once, unless the new target has them.
 * Rejects the change if that would leave acknowledged records on too few replicas.
 */
export function validateRemainingReplicas(
  partition: PartitionRegistration,
  { replicas }: Assignment,
  image: ClusterImage,
): ApiError | undefined {
  const { leader, isr, elr, topicId } = partition;
  const members = leader === NO_LEADER ? elr : isr;
  const minimum = effectiveMinInsyncReplicas(image, image.topics.get(topicId)!.name, partition);
  const needed = leader === NO_LEADER ? elr.length : Math.min(isr.length, minimum);
  if (members.filter((id) => replicas.includes(id)).length >= needed) return undefined;
  const leaving = members.filter((id) => !replicas.includes(id));
  return apiError(
    Errors.INVALID_REPLICA_ASSIGNMENT,
    `dropping replica ${leaving.join(', ')}, which the reassignment in progress added, would leave too few copies of acknowledged records; wait until the other replicas are in sync`,
  );
}
