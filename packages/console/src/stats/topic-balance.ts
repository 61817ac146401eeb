import type { PartitionReplicaState } from '@moldau/operations';

export type { PartitionReplicaState };

/**
 * How evenly a topic is spread over the brokers, in whole percent. The formulas are CMAK's, which operators already
 * know.
 */
export interface TopicBalance {
  /** The share of active brokers that host an in-sync replica. */
  readonly spread: number;
  /** The share of hosting brokers that have more than their fair number of replicas. */
  readonly skew: number;
  /** The share of hosting brokers that lead more than their fair number of partitions. */
  readonly leaderSkew: number;
  /** The share of partitions that are led by their preferred replica. */
  readonly preferred: number;
  /** The share of partitions with a replica outside the ISR. */
  readonly underReplicated: number;
}

export type Severity = 'good' | 'warn' | 'bad';

export function topicBalance(partitions: readonly PartitionReplicaState[], activeBrokers: number): TopicBalance {
  const held = new Map<number, number>();
  const led = new Map<number, number>();
  let preferred = 0;
  let underReplicated = 0;
  for (const { leader, replicas, isr, adding } of partitions) {
    for (const id of isr) held.set(id, (held.get(id) ?? 0) + 1);
    if (leader >= 0) led.set(leader, (led.get(leader) ?? 0) + 1);
    if (leader === replicas[0]) preferred++;
    if (isr.length < replicas.length - adding.length) underReplicated++;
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

/** Returns the replica count of partition 0, excluding replicas that a reassignment is adding. */
export function replicationFactor([first]: readonly PartitionReplicaState[]): number {
  return first === undefined ? 0 : first.replicas.length - first.adding.length;
}

/** Returns the severity of each measure, which sets its color. A small topic need not be on every broker. */
export function balanceSeverity(
  topic: TopicBalance & { readonly partitionCount: number; readonly replicationFactor: number },
  activeBrokers: number,
): Record<keyof TopicBalance, Severity> {
  const severity = (isWarn: boolean, isBad: boolean): Severity => (isBad ? 'bad' : isWarn ? 'warn' : 'good');
  const possible = Math.min(activeBrokers, topic.partitionCount * topic.replicationFactor);
  return {
    spread: severity(topic.spread < percent(possible, activeBrokers), false),
    skew: severity(topic.skew > 0, topic.skew >= 34),
    leaderSkew: severity(topic.leaderSkew > 0, topic.leaderSkew >= 34),
    preferred: severity(topic.preferred <= 75, topic.preferred <= 50),
    underReplicated: severity(topic.underReplicated > 0, topic.underReplicated > 50),
  };
}

function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.floor((100 * part) / whole);
}
