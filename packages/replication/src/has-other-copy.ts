import type { NodeId } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { ReplicaRole } from './replica-role.ts';

/** Whether another replica is known to have all committed records. One that shut down uncleanly may lack some. */
export function hasOtherCopy(
  self: NodeId,
  registration: PartitionRegistration | undefined,
  role: ReplicaRole | undefined,
): boolean {
  const { isr = [], elr = [], inDoubt = [] } = registration ?? {};
  // The leader may know a newer ISR than the image does.
  const inSync = role?.kind === 'leader' ? role.isr.isr : isr;
  return [...inSync, ...elr].some((id) => id !== self && !inDoubt.includes(id));
}
