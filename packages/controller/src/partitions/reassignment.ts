import type { NodeId } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';

/** Who holds a partition, the preferred leader first, and what of that is a move under way (KIP-455). */
export type Assignment = Pick<PartitionRegistration, 'replicas' | 'adding' | 'removing'>;

/** The beginning of a move. The former replicas stay until the new ones have copied everything. */
export function begunMove(partition: Assignment, target: readonly NodeId[]): Assignment {
  const former = formerReplicas(partition);
  const removing = former.filter((id) => !target.includes(id));
  return { replicas: [...target, ...removing], adding: target.filter((id) => !former.includes(id)), removing };
}

/** The way back. The order of the former replicas is that of the move. */
export function cancelledMove(partition: Assignment): Assignment {
  return { replicas: formerReplicas(partition), adding: [], removing: [] };
}

/**
 * The end of a move; undefined before its time. The former replicas go when everyone new is in sync, and as many of those
 * that stay as there were or shall be (P23).
 */
export function finishedMove(partition: Assignment & Pick<PartitionRegistration, 'isr'>): Assignment | undefined {
  const { replicas, adding, removing, isr } = partition;
  if (!isMoving(partition) || !adding.every((id) => isr.includes(id))) return undefined;
  const target = replicas.filter((id) => !removing.includes(id));
  const complete = target.filter((id) => isr.includes(id)).length;
  if (complete < Math.min(formerReplicas(partition).length, target.length)) return undefined;
  return { replicas: target, adding: [], removing: [] };
}

export function isMoving({ adding, removing }: Assignment): boolean {
  return adding.length + removing.length > 0;
}

export function formerReplicas({ replicas, adding }: Assignment): NodeId[] {
  return replicas.filter((id) => !adding.includes(id));
}
