import { Errors, type Instant, NO_LEADER, type NodeId } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  effectiveMinInsyncReplicas,
  type PartitionRegistration,
  type TopicImage,
} from '@moldau/metadata';
import { answer, type Decision, joinAll, type Outcome } from '../decision.ts';
import { type Refusal, refusal, replicasFault } from './assignments.ts';
import type { PartitionControl } from './partition-control.ts';
import { type Assignment, begunMove, cancelledMove, formerReplicas, isMoving } from './reassignment.ts';

type AlterRequest = RequestOf<'alterPartitionReassignments'>;

/**
 * Moves partitions to other brokers, or calls such moves off (KIP-455). The answer says that a move has begun; it ends by
 * itself once the new replicas are in sync. Another target takes the place of the former one.
 */
export function alterPartitionReassignments(
  request: AlterRequest,
  image: ClusterImage,
  control: PartitionControl,
  now: Instant,
): Decision<ResponseInputOf<'alterPartitionReassignments'>> {
  const outcomes: Outcome[] = [];
  const seen = new Set<PartitionRegistration>();
  const { allowReplicationFactorChange } = request;
  const responses = request.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => {
      const partition = image.topicNamed(name)?.partitions[partitionIndex];
      const wanted = seen.has(partition!)
        ? refusal(Errors.INVALID_REQUEST, 'named twice in one request')
        : assignmentFor(partition, replicas as readonly NodeId[] | null, allowReplicationFactorChange, image);
      if ('error' in wanted) return { partitionIndex, errorCode: wanted.error, errorMessage: wanted.message };
      seen.add(partition!);
      outcomes.push(control.resolve(partition!, { assignment: wanted }, control.available, now));
      return { partitionIndex, errorCode: Errors.NONE, errorMessage: null };
    }),
  }));
  const answered = { throttleTimeMs: 0, allowReplicationFactorChange, errorCode: Errors.NONE, errorMessage: null };
  return answer({ ...answered, responses }, joinAll(outcomes), { everywhere: true });
}

/** Moves under way, of all topics or of the partitions asked for. */
export function listPartitionReassignments(
  request: RequestOf<'listPartitionReassignments'>,
  image: ClusterImage,
): Decision<ResponseInputOf<'listPartitionReassignments'>> {
  const asked: Iterable<Pick<TopicImage, 'name' | 'partitions'>> =
    request.topics?.map(({ name, partitionIndexes }) => {
      const topic = image.topicNamed(name);
      return { name, partitions: partitionIndexes.flatMap((index) => topic?.partitions[index] ?? []) };
    }) ?? image.topics.values();
  const topics = Array.from(asked, ({ name, partitions }) => ({
    name,
    partitions: partitions.filter(isMoving).map(({ partition, replicas, adding, removing }) => ({
      partitionIndex: partition,
      replicas: [...replicas],
      addingReplicas: [...adding],
      removingReplicas: [...removing],
    })),
  })).filter(({ partitions }) => partitions.length > 0);
  return answer({ throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: null, topics });
}

/** `target` null: back to the replicas from before the move. */
function assignmentFor(
  partition: PartitionRegistration | undefined,
  target: readonly NodeId[] | null,
  mayChangeFactor: boolean,
  image: ClusterImage,
): Assignment | Refusal {
  if (partition === undefined) return refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION, 'there is no such partition');
  if (target === null && !isMoving(partition))
    return refusal(Errors.NO_REASSIGNMENT_IN_PROGRESS, 'the partition is not being moved');
  const fault = target === null ? undefined : replicasFault(target, image);
  if (fault !== undefined) return refusal(Errors.INVALID_REPLICA_ASSIGNMENT, fault);
  const { length } = formerReplicas(partition);
  if (target !== null && target.length !== length && !mayChangeFactor)
    return refusal(
      Errors.INVALID_REPLICATION_FACTOR,
      `${length} replicas would become ${target.length}, which was not allowed`,
    );
  const assignment = target === null ? cancelledMove(partition) : begunMove(partition, target);
  return replicasNeeded(partition, assignment, image) ?? assignment;
}

/** A replica of an unfinished move goes at once, unless acknowledged records would then be on too few disks. */
function replicasNeeded(
  partition: PartitionRegistration,
  { replicas }: Assignment,
  image: ClusterImage,
): Refusal | undefined {
  const { leader, isr, elr, topicId } = partition;
  const seats = leader === NO_LEADER ? elr : isr;
  const minimum = effectiveMinInsyncReplicas(image, image.topics.get(topicId)!.name, partition);
  const needed = leader === NO_LEADER ? elr.length : Math.min(isr.length, minimum);
  if (seats.filter((id) => replicas.includes(id)).length >= needed) return undefined;
  const leaving = seats.filter((id) => !replicas.includes(id));
  return refusal(
    Errors.INVALID_REPLICA_ASSIGNMENT,
    `replica ${leaving.join(', ')} of the move under way is still needed: the others are not in sync`,
  );
}
