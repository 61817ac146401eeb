import type { TopicId } from '@moldau/core';
import { IdMap } from '../../runtime/id-map.ts';
import type { AssignorMember } from './assignor.ts';
import { each } from './partitions.ts';

type Partition = readonly [topicId: TopicId, partition: number];

/** Topics with the same subscribers: any partition of theirs is as good as any other. */
interface Pool {
  readonly subscribers: readonly Taker[];
  readonly topics: TopicId[];
}

/** A member while partitions are shared out. */
interface Taker {
  readonly id: string;
  readonly held: Map<Pool, Partition[]>;
  load: number;
}

/**
 * Gives each member as many partitions as the others, or one more, and moves as few as that takes. Where subscriptions
 * differ, single partitions move while this brings two members closer.
 */
export function assignUniformly(
  members: readonly AssignorMember[],
  topics: ReadonlyMap<TopicId, number>,
): Map<string, Map<TopicId, Set<number>>> {
  const takers = members.map(({ id }): Taker => ({ id, held: new Map(), load: 0 }));
  const pools = poolsOf(members, takers, topics);
  const poolOf = new Map(pools.flatMap((pool) => pool.topics.map((topicId) => [topicId, pool])));
  const share = pools.length === 1 ? shareIn(pools[0]!, topics) : Number.POSITIVE_INFINITY;

  const taken = new Map([...topics].map(([topicId]) => [topicId, new Set<number>()]));
  for (const [index, { topics: subscribed, target }] of members.entries()) {
    // By number, so that whoever gives some up keeps a part of each topic: one of them may have all the traffic.
    for (const [topicId, partition] of [...each(target)].sort(([, one], [, other]) => one - other)) {
      const pool = poolOf.get(topicId);
      const taker = takers[index]!;
      const exists = partition < (topics.get(topicId) ?? 0);
      if (pool === undefined || !exists || !subscribed.has(topicId) || taker.load >= share) continue;
      if (taken.get(topicId)!.has(partition)) continue;
      taken.get(topicId)!.add(partition);
      give(taker, pool, [topicId, partition]);
    }
  }
  for (const pool of pools) shareOut(pool, leftIn(pool, topics, taken));
  while (pools.map(level).includes(true));
  return new Map(takers.map((taker) => [taker.id, assignmentOf(taker)]));
}

/** Those with the fewest subscribers first: the others can make up for them. */
function poolsOf(
  members: readonly AssignorMember[],
  takers: readonly Taker[],
  topics: ReadonlyMap<TopicId, number>,
): Pool[] {
  const subscriptions = [...new Set(members.map((member) => member.topics))];
  const pools = new IdMap<Pool>();
  for (const topicId of topics.keys()) {
    const key = subscriptions.map((subscribed) => (subscribed.has(topicId) ? 1 : 0)).join('');
    const subscribers = () => takers.filter((_, index) => members[index]!.topics.has(topicId));
    const pool = pools.get(key) ?? { subscribers: subscribers(), topics: [] };
    pools.set(key, pool);
    pool.topics.push(topicId);
  }
  return [...pools.values()]
    .filter(({ subscribers }) => subscribers.length > 0)
    .sort((a, b) => a.subscribers.length - b.subscribers.length);
}

/** Of a member that has one more than others. */
function shareIn({ subscribers, topics: pooled }: Pool, topics: ReadonlyMap<TopicId, number>): number {
  return Math.ceil(pooled.reduce((sum, topicId) => sum + topics.get(topicId)!, 0) / subscribers.length);
}

function* leftIn(
  { topics: pooled }: Pool,
  topics: ReadonlyMap<TopicId, number>,
  taken: ReadonlyMap<TopicId, ReadonlySet<number>>,
): Generator<Partition> {
  for (const topicId of pooled)
    for (let partition = 0; partition < topics.get(topicId)!; partition++)
      if (!taken.get(topicId)!.has(partition)) yield [topicId, partition];
}

/** Each to a subscriber with the least. */
function shareOut(pool: Pool, partitions: Iterable<Partition>): void {
  const ordered = [...pool.subscribers].sort((a, b) => a.load - b.load);
  let next = 0; // those before it are level, and one above it
  for (const partition of partitions) {
    const taker = ordered[next]!;
    give(taker, pool, partition);
    next = (ordered[next + 1]?.load ?? taker.load) < taker.load ? next + 1 : 0;
  }
}

/** Moves partitions of the pool from the members with the most to those with the least; tells whether any has moved. */
function level(pool: Pool): boolean {
  for (let moved = false; ; moved = true) {
    let most: Taker | undefined;
    let least = pool.subscribers[0]!;
    for (const taker of pool.subscribers) {
      if (taker.load < least.load) least = taker;
      if (taker.load > (most?.load ?? 0) && taker.held.get(pool)?.length) most = taker;
    }
    if (most === undefined || most.load - least.load < 2) return moved;
    const partition = most.held.get(pool)!.pop()!;
    most.load--;
    give(least, pool, partition);
  }
}

function give(taker: Taker, pool: Pool, partition: Partition): void {
  const held = taker.held.get(pool);
  if (held === undefined) taker.held.set(pool, [partition]);
  else held.push(partition);
  taker.load++;
}

function assignmentOf({ held }: Taker): Map<TopicId, Set<number>> {
  const assignment = new Map<TopicId, Set<number>>();
  for (const [topicId, partition] of [...held.values()].flat()) {
    const numbers = assignment.get(topicId) ?? new Set<number>();
    assignment.set(topicId, numbers.add(partition));
  }
  return assignment;
}
