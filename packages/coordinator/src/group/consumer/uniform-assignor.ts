import { getOrCreate, type TopicId } from '@moldau/core';
import { IdMap } from '../../runtime/id-map.ts';
import type { AssignorMember } from './assignor.ts';
import { each } from './partitions.ts';

type Partition = readonly [topicId: TopicId, partition: number];

/** Topics with the same subscribers. Their partitions are interchangeable for balancing. */
interface Pool {
  readonly subscribers: readonly Assignee[];
  readonly topics: TopicId[];
}

/** A member and the partitions assigned to it so far. */
interface Assignee {
  readonly id: string;
  readonly held: Map<Pool, Partition[]>;
  load: number;
}

/**
 * Balances partition counts to within one while moving as few partitions as possible. With differing subscriptions, it
 * moves single partitions as long as that narrows the gap between two members.
 */
export function assignUniformly(
  members: readonly AssignorMember[],
  topics: ReadonlyMap<TopicId, number>,
): Map<string, Map<TopicId, Set<number>>> {
  const assignees = members.map(({ id }): Assignee => ({ id, held: new Map(), load: 0 }));
  const pools = poolsOf(members, assignees, topics);
  const poolOf = new Map(pools.flatMap((pool) => pool.topics.map((topicId) => [topicId, pool])));
  const share = pools.length === 1 ? maxQuota(pools[0]!, topics) : Number.POSITIVE_INFINITY;

  const taken = new Map([...topics].map(([topicId]) => [topicId, new Set<number>()]));
  for (const [index, { topics: subscribed, target }] of members.entries()) {
    // Keep previous partitions in order of partition number, not topic by topic. A member that must give some up then
    // keeps part of each topic, which spreads the load if one topic carries most of the traffic.
    for (const [topicId, partition] of [...each(target)].sort(([, one], [, other]) => one - other)) {
      const pool = poolOf.get(topicId);
      const assignee = assignees[index]!;
      const exists = partition < (topics.get(topicId) ?? 0);
      if (pool === undefined || !exists || !subscribed.has(topicId) || assignee.load >= share) continue;
      if (taken.get(topicId)!.has(partition)) continue;
      taken.get(topicId)!.add(partition);
      give(assignee, pool, [topicId, partition]);
    }
  }
  for (const pool of pools) distribute(pool, unassignedIn(pool, topics, taken));
  while (pools.map(balance).includes(true));
  return new Map(assignees.map((assignee) => [assignee.id, assignmentOf(assignee)]));
}

/**
 * Groups the topics into pools. Those with the fewest subscribers come first: they leave the least choice, and later
 * pools can even out the load.
 */
function poolsOf(
  members: readonly AssignorMember[],
  assignees: readonly Assignee[],
  topics: ReadonlyMap<TopicId, number>,
): Pool[] {
  const subscriptions = [...new Set(members.map((member) => member.topics))];
  const pools = new IdMap<Pool>();
  for (const topicId of topics.keys()) {
    const key = subscriptions.map((subscribed) => (subscribed.has(topicId) ? 1 : 0)).join('');
    const subscribers = () => assignees.filter((_, index) => members[index]!.topics.has(topicId));
    const pool = pools.get(key) ?? { subscribers: subscribers(), topics: [] };
    pools.set(key, pool);
    pool.topics.push(topicId);
  }
  return [...pools.values()]
    .filter(({ subscribers }) => subscribers.length > 0)
    .sort((a, b) => a.subscribers.length - b.subscribers.length);
}

/** The most partitions that a member gets in a balanced assignment. */
function maxQuota({ subscribers, topics: pooled }: Pool, topics: ReadonlyMap<TopicId, number>): number {
  return Math.ceil(pooled.reduce((sum, topicId) => sum + topics.get(topicId)!, 0) / subscribers.length);
}

function* unassignedIn(
  { topics: pooled }: Pool,
  topics: ReadonlyMap<TopicId, number>,
  taken: ReadonlyMap<TopicId, ReadonlySet<number>>,
): Generator<Partition> {
  for (const topicId of pooled)
    for (let partition = 0; partition < topics.get(topicId)!; partition++)
      if (!taken.get(topicId)!.has(partition)) yield [topicId, partition];
}

/** Gives each partition to a subscriber with the lowest load. */
function distribute(pool: Pool, partitions: Iterable<Partition>): void {
  const ordered = [...pool.subscribers].sort((a, b) => a.load - b.load);
  let next = 0; // Each member before this index has one partition more than the member at it.
  for (const partition of partitions) {
    const assignee = ordered[next]!;
    give(assignee, pool, partition);
    next = (ordered[next + 1]?.load ?? assignee.load) < assignee.load ? next + 1 : 0;
  }
}

/** Moves partitions of the pool from the most loaded to the least loaded members. Returns whether any moved. */
function balance(pool: Pool): boolean {
  for (let moved = false; ; moved = true) {
    let most: Assignee | undefined;
    let least = pool.subscribers[0]!;
    for (const assignee of pool.subscribers) {
      if (assignee.load < least.load) least = assignee;
      if (assignee.load > (most?.load ?? 0) && assignee.held.get(pool)?.length) most = assignee;
    }
    if (most === undefined || most.load - least.load < 2) return moved;
    const partition = most.held.get(pool)!.pop()!;
    most.load--;
    give(least, pool, partition);
  }
}

function give(assignee: Assignee, pool: Pool, partition: Partition): void {
  getOrCreate(assignee.held, pool, () => []).push(partition);
  assignee.load++;
}

function assignmentOf({ held }: Assignee): Map<TopicId, Set<number>> {
  const assignment = new Map<TopicId, Set<number>>();
  for (const [topicId, partition] of [...held.values()].flat())
    getOrCreate(assignment, topicId, () => new Set()).add(partition);
  return assignment;
}
