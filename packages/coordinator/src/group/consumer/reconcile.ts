import { getOrCreate, type TopicId } from '@moldau/core';
import { each, includes, includesAll, overlap, type Partitions } from './partitions.ts';

/** A member's progress toward its target assignment (KIP-848). */
export const MemberState = { STABLE: 0, UNREVOKED_PARTITIONS: 1, UNRELEASED_PARTITIONS: 2 } as const;
export type MemberState = (typeof MemberState)[keyof typeof MemberState];

/**
 * Maps each partition to the member epoch in which it was assigned. An offset commit with a stale member epoch is still
 * accepted if the member already had the partition in that epoch.
 */
export type AssignedPartitions = ReadonlyMap<TopicId, ReadonlyMap<number, number>>;

export interface CurrentAssignment {
  readonly epoch: number;
  /** The epoch that the member still uses if the response with `epoch` was lost. */
  readonly previousEpoch: number;
  readonly state: MemberState;
  readonly assigned: AssignedPartitions;
  /** Partitions that the member must revoke. It owns them until it confirms the revocation. */
  readonly pendingRevocation: AssignedPartitions;
}

export interface ReconcileTarget {
  /** The epoch of the target assignment. */
  readonly epoch: number;
  /** The target assignment, without topics to which the member no longer subscribes. */
  readonly target: Partitions;
  /** The partitions that the member reports as owned, or undefined if it did not list them. */
  readonly owned: Partitions | undefined;
  /** Whether no other member owns the partition. */
  isFree(topicId: TopicId, partition: number): boolean;
}

/** Returns the member's assignment after a heartbeat. It is the same object if nothing changes. */
export function reconcile(current: CurrentAssignment, goal: ReconcileTarget): CurrentAssignment {
  const { state, epoch, assigned, pendingRevocation } = current;
  if (state === MemberState.STABLE && epoch === goal.epoch && includesAll(goal.target, assigned)) return current;
  if (state === MemberState.UNREVOKED_PARTITIONS && mayOwn(goal, pendingRevocation)) return current;

  const kept = new Map<TopicId, Map<number, number>>();
  const revoked = new Map<TopicId, Map<number, number>>();
  for (const [topicId, partition] of each(assigned))
    put(
      includes(goal.target, topicId, partition) ? kept : revoked,
      topicId,
      partition,
      epochOf(current, topicId, partition),
    );
  // Keep the epoch until the member has revoked these partitions, because the next epoch gives them to other members.
  if (revoked.size > 0 && mayOwn(goal, revoked))
    return {
      epoch,
      previousEpoch: epoch,
      state: MemberState.UNREVOKED_PARTITIONS,
      assigned: kept,
      pendingRevocation: revoked,
    };
  return takeFree(current, goal, kept);
}

/** Moves the member to the target epoch, with the partitions it keeps and those that no other member owns. */
function takeFree(
  current: CurrentAssignment,
  goal: ReconcileTarget,
  assigned: Map<TopicId, Map<number, number>>,
): CurrentAssignment {
  let isComplete = true;
  let hasNew = false;
  for (const [topicId, partition] of each(goal.target)) {
    if (includes(assigned, topicId, partition)) continue;
    if (goal.isFree(topicId, partition)) {
      put(assigned, topicId, partition, goal.epoch);
      hasNew = true;
    } else isComplete = false;
  }
  const state = isComplete ? MemberState.STABLE : MemberState.UNRELEASED_PARTITIONS;
  const isAsBefore = state === current.state && goal.epoch === current.epoch && !hasNew;
  if (isAsBefore && includesAll(assigned, current.assigned)) return current;
  return { epoch: goal.epoch, previousEpoch: current.epoch, state, assigned, pendingRevocation: new Map() };
}

function mayOwn({ owned }: ReconcileTarget, partitions: Partitions): boolean {
  return owned === undefined || overlap(partitions, owned);
}

function epochOf({ assigned, epoch }: CurrentAssignment, topicId: TopicId, partition: number): number {
  return assigned.get(topicId)?.get(partition) ?? epoch;
}

function put(into: Map<TopicId, Map<number, number>>, topicId: TopicId, partition: number, epoch: number): void {
  getOrCreate(into, topicId, () => new Map()).set(partition, epoch);
}
