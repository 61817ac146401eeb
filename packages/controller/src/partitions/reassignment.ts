import type { NodeId } from '@moldau/core';
import type { MoveReason, PartitionRegistration } from '@moldau/metadata';

/** A partition's replicas, preferred leader first, and those that a reassignment is adding or removing (KIP-455). */
export type Assignment = Pick<PartitionRegistration, 'replicas' | 'adding' | 'removing'> & {
  /** Absent unless the balancer starts the reassignment. */
  readonly moveReason?: MoveReason;
};

/** The assignment at the start of a reassignment. The original replicas stay until the new ones have caught up. */
export function startedReassignment(partition: Assignment, target: readonly NodeId[]): Assignment {
  const original = originalReplicas(partition);
  const removing = original.filter((id) => !target.includes(id));
  return { replicas: [...target, ...removing], adding: target.filter((id) => !original.includes(id)), removing };
}

/** The assignment after a cancellation. The original replicas keep the order that the reassignment gave them. */
export function canceledReassignment(partition: Assignment): Assignment {
  return { replicas: originalReplicas(partition), adding: [], removing: [] };
}

/**
 * The final assignment, or undefined if the reassignment cannot complete yet. It completes when all added replicas are
 * in sync, and the in-sync target replicas reach the old or the new replication factor, whichever is lower (P23).
 */
export function completedReassignment(
  partition: Assignment & Pick<PartitionRegistration, 'isr'>,
): Assignment | undefined {
  const { adding, isr } = partition;
  if (!isReassigning(partition) || !adding.every((id) => isr.includes(id))) return undefined;
  const target = targetReplicas(partition);
  const complete = target.filter((id) => isr.includes(id)).length;
  if (complete < Math.min(originalReplicas(partition).length, target.length)) return undefined;
  return { replicas: target, adding: [], removing: [] };
}

export function isReassigning({ adding, removing }: Assignment): boolean {
  return adding.length + removing.length > 0;
}

/** The replicas that remain when the reassignment completes. */
export function targetReplicas({ replicas, removing }: Assignment): NodeId[] {
  return replicas.filter((id) => !removing.includes(id));
}

export function originalReplicas({ replicas, adding }: Assignment): NodeId[] {
  return replicas.filter((id) => !adding.includes(id));
}
