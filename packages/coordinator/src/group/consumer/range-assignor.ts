import type { TopicId } from '@moldau/core';
import type { AssignorMember } from './assignor.ts';

/**
 * Gives each member a contiguous range of each topic's partitions. Topics with the same partition count and the same
 * subscribers are thus co-partitioned, as stream joins require.
 */
export function assignRanges(
  members: readonly AssignorMember[],
  topics: ReadonlyMap<TopicId, number>,
): Map<string, Map<TopicId, Set<number>>> {
  const ordered = [...members].sort(byIdentity);
  const assignment = new Map(members.map(({ id }) => [id, new Map<TopicId, Set<number>>()]));
  for (const [topicId, partitions] of topics) {
    const subscribers = ordered.filter((member) => member.topics.has(topicId));
    const least = Math.floor(partitions / subscribers.length);
    let next = 0;
    for (const [index, { id }] of subscribers.entries()) {
      const size = least + (index < partitions % subscribers.length ? 1 : 0);
      if (size > 0) assignment.get(id)?.set(topicId, new Set(Array.from({ length: size }, (_, i) => next + i)));
      next += size;
    }
  }
  return assignment;
}

/** Sorts static members first, by instance id, which survives a restart. */
function byIdentity(one: AssignorMember, other: AssignorMember): number {
  if ((one.instanceId === null) !== (other.instanceId === null)) return one.instanceId === null ? 1 : -1;
  return compare(one.instanceId ?? one.id, other.instanceId ?? other.id);
}

function compare(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
