import type { GroupLag } from '@moldau/client';
import type { DescribedGroup } from '../shapes/index.ts';

/**
 * Converts a group's lag to self-contained rows with the column names of `kafka-consumer-groups`. Unknown values are
 * null.
 */
export function describedGroup({ error: _, partitions, ...group }: GroupLag): DescribedGroup {
  const known = (number: number) => (number < 0 ? null : number);
  const readers = new Map(group.members.map((member) => [member.id, member]));
  return {
    ...group,
    partitions: partitions.map((partition) => ({
      group: group.group,
      topic: partition.topic,
      partition: partition.partition,
      currentOffset: known(partition.offset),
      logStartOffset: known(partition.logStartOffset),
      logEndOffset: known(partition.highWatermark),
      lag: known(partition.lag),
      lagMs: known(partition.lagMs),
      outside: partition.outside,
      consumerId: partition.member || null,
      host: readers.get(partition.member)?.host ?? null,
      clientId: readers.get(partition.member)?.clientId ?? null,
    })),
  };
}
