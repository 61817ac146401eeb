import { getOrCreate } from '@moldau/core';

export interface Subscriber {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly topics: ReadonlySet<string>;
}

/** Returns the member of each partition of a topic. `turn` counts the partitions of the earlier topics. */
type Assignor = (subscribers: number, partitions: number, turn: number) => number[];

const range: Assignor = (subscribers, partitions) => {
  const [share, extra] = [Math.floor(partitions / subscribers), partitions % subscribers];
  return Array.from({ length: subscribers }, (_, member) =>
    new Array<number>(share + (member < extra ? 1 : 0)).fill(member),
  ).flat();
};

const roundRobin: Assignor = (subscribers, partitions, turn) =>
  Array.from({ length: partitions }, (_, partition) => (turn + partition) % subscribers);

/** In order of preference, by the names that Java, librdkafka and KafkaJS give them. */
export const assignors: ReadonlyMap<string, Assignor> = new Map([
  ['range', range],
  ['roundrobin', roundRobin],
  ['RoundRobinAssigner', roundRobin],
]);

/** Returns the partitions of each member by topic. Static members are ordered by instance id, which outlives a restart. */
export function assign(
  assignor: string,
  members: readonly Subscriber[],
  partitionCounts: ReadonlyMap<string, number>,
): Map<string, Map<string, number[]>> {
  const rank = ({ groupInstanceId, memberId }: Subscriber) =>
    groupInstanceId ? `0${groupInstanceId}` : `1${memberId}`;
  const ordered = members.toSorted((a, b) => (rank(a) < rank(b) ? -1 : 1));
  const assignments = new Map(ordered.map(({ memberId }) => [memberId, new Map<string, number[]>()]));
  let turn = 0;
  for (const topic of [...partitionCounts.keys()].sort()) {
    const subscribers = ordered.filter(({ topics }) => topics.has(topic));
    const owners = assignors.get(assignor)!(subscribers.length, partitionCounts.get(topic)!, turn);
    for (const [partition, owner] of owners.entries())
      getOrCreate(assignments.get(subscribers[owner]!.memberId)!, topic, () => []).push(partition);
    turn += owners.length;
  }
  return assignments;
}
