import { firstIndex, getOrCreate, type TopicId } from '@moldau/core';
import type { Assignment, AssignorMember } from './assignor.ts';
import { each, type Partitions } from './partitions.ts';
import { assignUniformly } from './uniform-assignor.ts';

/** Consecutive partition numbers that the same members can own. The uniform assignor treats them as one topic. */
interface NumberRange {
  readonly id: TopicId;
  readonly start: number;
  readonly end: number;
}

/**
 * Assigns partition numbers as the uniform assignor assigns partitions. A member can own a number that one of its topics
 * has, and gets that partition of each of its topics. The partitions of other topics with that number stay unassigned.
 */
export function assignCopartitioned(
  members: readonly AssignorMember[],
  topics: ReadonlyMap<TopicId, number>,
): Map<string, Assignment> {
  const countOf = (topicId: TopicId) => topics.get(topicId) ?? 0;
  const subscriptions = [...new Set(members.map((member) => member.topics))];
  const largestCounts = subscriptions.map((ids) => ids.values().reduce((max, id) => Math.max(max, countOf(id)), 0));
  const ends = [...new Set(largestCounts)].sort((a, b) => a - b);
  const ranges = ends.map((end, index): NumberRange => ({ id: `${end}` as TopicId, start: ends[index - 1] ?? 0, end }));
  const rangesUpTo = (count: number) => new Set(ranges.filter(({ end }) => end <= count).map(({ id }) => id));
  const eligible = new Map(subscriptions.map((ids, index) => [ids, rangesUpTo(largestCounts[index]!)]));

  const owned = assignUniformly(
    members.map((one) => ({ ...one, topics: eligible.get(one.topics)!, target: inRanges(one.target, ranges) })),
    new Map(ranges.map(({ id, start, end }) => [id, end - start])),
  );

  const starts = new Map(ranges.map(({ id, start }) => [id, start]));
  const assignmentOf = (member: AssignorMember): Assignment => {
    const numbers = Array.from(each(owned.get(member.id)!), ([id, index]) => starts.get(id)! + index);
    numbers.sort((a, b) => a - b);
    const assignment = new Map<TopicId, Set<number>>();
    for (const topicId of member.topics) {
      const existing = firstIndex(0, numbers.length, (index) => numbers[index]! >= countOf(topicId));
      if (existing > 0) assignment.set(topicId, new Set(numbers.slice(0, existing)));
    }
    return assignment;
  };
  return new Map(members.map((member) => [member.id, assignmentOf(member)]));
}

/** Returns the numbers of a target as indexes into the ranges. Any topic counts, so they outlast a new subscription. */
function inRanges(target: Partitions, ranges: readonly NumberRange[]): Partitions {
  const indexes = new Map<TopicId, Set<number>>();
  for (const [, partition] of each(target)) {
    const range = ranges[firstIndex(0, ranges.length, (index) => ranges[index]!.end > partition)];
    if (range !== undefined) getOrCreate(indexes, range.id, () => new Set()).add(partition - range.start);
  }
  return indexes;
}
