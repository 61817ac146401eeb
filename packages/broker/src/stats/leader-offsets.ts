import { Errors } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { ReplicaManager } from '@moldau/replication';
import type { messages } from '@moldau/rpc';

/** Offsets by topic name and partition; -1 if no leader reported them. */
export type ClusterOffsets = ReadonlyMap<
  string,
  { readonly logStartOffsets: readonly number[]; readonly highWatermarks: readonly number[] }
>;

/** The approximate number of rows per stats message. That many take about a millisecond to encode or decode. */
export const ROWS_PER_PART = 500;

/**
 * Passes the log start offsets and high watermarks of the partitions led here to `part` in chunks, yielding after each.
 */
export function* leaderOffsets(
  { image, replicas }: { readonly image: ClusterImage; readonly replicas: Pick<ReplicaManager, 'partition'> },
  request: messages.peer.LedOffsetsRequest,
  part: (part: messages.peer.LedOffsets) => void,
): Generator<undefined, void> {
  const requested = request.all
    ? image.topics.values()
    : request.topics.flatMap((name) => image.topicNamed(name) ?? []);
  let topics: messages.peer.TopicOffsets[] = [];
  let rows = 0;
  for (const { id, name, partitions } of requested) {
    const led: messages.peer.TopicOffsets = { name, partitions: [], logStartOffsets: [], highWatermarks: [] };
    for (const { partition } of partitions) {
      const replica = replicas.partition(id, partition);
      const latest = replica?.latestOffset();
      if (replica === undefined || latest?.error !== Errors.NONE) continue;
      led.partitions.push(partition);
      led.logStartOffsets.push(replica.logStartOffset);
      led.highWatermarks.push(latest.offset);
    }
    if (led.partitions.length > 0) topics.push(led);
    rows += partitions.length;
    if (rows < ROWS_PER_PART) continue;
    part({ topics });
    [topics, rows] = [[], 0];
    yield;
  }
  if (topics.length > 0) part({ topics });
}
