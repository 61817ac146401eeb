import type { PartitionReplicaState } from '@moldau/operations';

export type { PartitionReplicaState };

/** How evenly a topic lies on the brokers, in whole per cent. The formulas are CMAK's, so the figures are those people know. */
export interface TopicBalance {
  /** Of the active brokers, those that hold an in-sync replica. */
  readonly spread: number;
  /** Of those, the ones that hold more than their share. */
  readonly skew: number;
  /** Of those, the ones that lead more than their share. */
  readonly leaderSkew: number;
  /** Of the partitions, those that their first replica leads. */
  readonly preferred: number;
  /** Of the partitions, those with a replica that is not in sync. */
  readonly underReplicated: number;
}

export type Severity = 'good' | 'warn' | 'bad';

export function topicBalance(partitions: readonly PartitionReplicaState[], activeBrokers: number): TopicBalance {
  const held = new Map<number, number>();
  const led = new Map<number, number>();
  let preferred = 0;
  let underReplicated = 0;
  for (const { leader, replicas, isr } of partitions) {
    for (const id of isr) held.set(id, (held.get(id) ?? 0) + 1);
    if (leader >= 0) led.set(leader, (led.get(leader) ?? 0) + 1);
    if (leader === replicas[0]) preferred++;
    if (isr.length !== replicas.length) underReplicated++;
  }
  const count = partitions.length;
  const above = (counts: Map<number, number>, all: number) =>
    [...counts.values()].filter((its) => its > Math.ceil(all / held.size)).length;
  return {
    spread: Math.min(percent(held.size, activeBrokers), 100),
    skew: percent(above(held, count * replicationFactor(partitions)), held.size),
    leaderSkew: percent(above(led, count), held.size),
    preferred: percent(preferred, count),
    underReplicated: percent(underReplicated, count),
  };
}

/** Of partition 0, without the replicas that it is getting. */
export function replicationFactor([first]: readonly PartitionReplicaState[]): number {
  return first === undefined ? 0 : first.replicas.length - first.adding.length;
}

/** The colour of each figure. A small topic need not be on every broker. */
export function balanceSeverity(
  topic: TopicBalance & { readonly partitionCount: number; readonly replicationFactor: number },
  activeBrokers: number,
): Record<keyof TopicBalance, Severity> {
  const judged = (isWarn: boolean, isBad: boolean): Severity => (isBad ? 'bad' : isWarn ? 'warn' : 'good');
  const possible = Math.min(activeBrokers, topic.partitionCount * topic.replicationFactor);
  return {
    spread: judged(topic.spread < percent(possible, activeBrokers), false),
    skew: judged(topic.skew > 0, topic.skew >= 34),
    leaderSkew: judged(topic.leaderSkew > 0, topic.leaderSkew >= 34),
    preferred: judged(topic.preferred <= 75, topic.preferred <= 50),
    underReplicated: judged(topic.underReplicated > 0, topic.underReplicated > 50),
  };
}

function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.floor((100 * part) / whole);
}
