import type { PartitionRegistration } from '@moldau/metadata';

/** Whether the partition is being reassigned. */
export function isReassigning({ adding, removing }: PartitionRegistration): boolean {
  return adding.length + removing.length > 0;
}
