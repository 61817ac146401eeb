import type { ReassignmentRow, TopicRow, TopicStats } from '@moldau/operations/shapes';
import { address } from '../../route.ts';
import { useLive } from '../../use-live.ts';
import { POLL_MS, useApi } from '../../use-query.ts';

/** The number of topics in one stats request. Further topics are ignored. */
const TOPICS_MAX = 40;

/** Returns the highest total weight that any one broker receives. `weightOf` is the weight of one new replica. */
export function busiest(
  reassignments: readonly ReassignmentRow[],
  weightOf: (reassignment: ReassignmentRow) => number,
): number {
  const taken = new Map<number, number>();
  for (const reassignment of reassignments)
    for (const id of reassignment.adding) taken.set(id, (taken.get(id) ?? 0) + weightOf(reassignment));
  return [...taken.values()].reduce((a, b) => Math.max(a, b), 0);
}

/** Returns the bytes left per new replica. `bytesLeft` is the total of all new replicas. */
export function bytesOfOne({ bytesLeft, adding }: ReassignmentRow): number {
  return (bytesLeft ?? 0) / adding.length;
}

/**
 * Returns the produce rate of the partitions that the busiest broker must copy. With a lower throttle, the copy never
 * finishes.
 */
export function useWritten(reassignments: readonly ReassignmentRow[]): number {
  const names = [...new Set(reassignments.map(({ topic }) => topic))].slice(0, TOPICS_MAX);
  const path = names.length > 0 && address(['topics', 'figures'], { names: names.join() });
  const stats = useApi<TopicStats[]>(path, POLL_MS).value ?? [];
  const topics: readonly TopicRow[] = useLive('topics', names.length > 0).value ?? [];
  const perPartition = new Map(
    stats.map(({ name, bytesIn }) => [
      name,
      (bytesIn ?? 0) / (topics.find((topic) => topic.name === name)?.partitionCount ?? Number.POSITIVE_INFINITY),
    ]),
  );
  return busiest(reassignments, ({ topic }) => perPartition.get(topic) ?? 0);
}
