import type { NodeId } from '@moldau/core';
import type { PartitionRegistration } from './partition-registration.ts';

/** Whether a replica besides this one is known to have all committed records. One in doubt may lack some. */
export function hasOtherCopy(
  { isr, elr, inDoubt }: Pick<PartitionRegistration, 'isr' | 'elr' | 'inDoubt'>,
  replica: NodeId,
): boolean {
  return [...isr, ...elr].some((id) => id !== replica && !inDoubt.includes(id));
}
