import type { Cluster, TopicDescription } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';

/** Throws a CommandFailure if `partition` is given and the topic does not have it. */
export function checkPartition({ name, partitions }: TopicDescription, partition: number | undefined): void {
  if (partition === undefined || partition < partitions.length) return;
  throw new CommandFailure('rejected', `${name} has no partition ${partition}, only 0 to ${partitions.length - 1}`);
}

/** September 2001 in Unix seconds. An offset this large is probably a timestamp. */
const LIKELY_TIMESTAMP = 1e9;

/**
 * Throws a CommandFailure if `offset` is beyond a partition's end. The consumer would otherwise reset and print old
 * records.
 */
export async function checkOffset(
  cluster: Cluster,
  { name, partitions }: TopicDescription,
  offset: number,
  only: number | undefined,
): Promise<void> {
  const selected = partitions.filter(({ partition, leader }) => leader >= 0 && (only ?? partition) === partition);
  const ends = await cluster.admin.listOffsets(
    selected.map(({ partition }) => ({ topic: name, partition, at: 'end' })),
  );
  const short = ends.find((end) => end.error === undefined && end.offset < offset);
  if (short === undefined) return;
  const hint =
    offset >= LIKELY_TIMESTAMP
      ? '; to start at a time, give a date such as 2026-01-31T12:00'
      : only === undefined
        ? '; use --partition to consume one partition'
        : '';
  throw new CommandFailure(
    'rejected',
    `partition ${short.partition} of ${name} ends at offset ${short.offset}, before the requested offset ${offset}${hint}`,
  );
}
