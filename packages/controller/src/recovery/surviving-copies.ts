import { NO_EPOCH, type NodeId } from '@moldau/core';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';

/** The logs that one survivor has of a topic. The three lists are parallel. */
export interface TopicCopies {
  readonly topicId: string;
  readonly partitions: readonly number[];
  readonly lastEpochs: readonly number[];
  readonly endOffsets: readonly number[];
}

/** A node that takes part in a recovery, with the ends of its logs. They are final, because the node is frozen. */
export interface SurvivorCopies {
  readonly id: number;
  readonly directoryId: string;
  readonly topics: readonly TopicCopies[];
}

export interface Copy {
  readonly node: NodeId;
  readonly lastEpoch: number;
  readonly endOffset: number;
}

/**
 * What a recovery means for a partition.
 * - `intact`: all replicas survived.
 * - `suspect`: an ISR or ELR member survived, but another replica was lost or comes from a backup. The survivors' view
 *   of the ISR may be stale, so acknowledged records may be missing.
 * - `unclean`: only a replica outside the ISR and ELR survived.
 * - `withoutCopy`: no survivor has the partition.
 */
export type PartitionFate = 'intact' | 'suspect' | 'unclean' | 'withoutCopy';

export interface SurvivingPartition {
  readonly topic: string;
  readonly partition: PartitionRegistration;
  readonly fate: PartitionFate;
  /** The copies that may lead. They all have the same end, and no surviving copy is longer. */
  readonly longest: readonly Copy[];
  /** The highest leader epoch that the metadata or any surviving log has. */
  readonly highestEpoch: number;
}

/**
 * Compares the surviving logs of each partition. All of them count, not only those of ISR members: the metadata may be
 * older than the logs, and backups of different nodes may lie on different sides of a reassignment (R34).
 */
export function* survivingPartitions(
  image: ClusterImage,
  survivors: readonly SurvivorCopies[],
): Generator<SurvivingPartition> {
  const registered = survivors.filter(({ id }) => image.brokers.has(id as NodeId));
  const copiesOf = copiesByPartition(registered);
  // A restored directory has a new id, so it differs from the registered one.
  const current = registered
    .filter(({ id, directoryId }) => image.brokers.get(id as NodeId)!.directoryIds.some((own) => own === directoryId))
    .map(({ id }) => id);
  for (const { name: topic, partitions } of image.topics.values()) {
    for (const partition of partitions) {
      const copies = copiesOf.get(`${partition.topicId}-${partition.partition}`) ?? [];
      const highestEpoch = copies.reduce<number>(
        (max, { lastEpoch }) => Math.max(max, lastEpoch),
        partition.leaderEpoch,
      );
      const longest = longestOf(copies, partition.replicas);
      yield { topic, partition, fate: fateOf(partition, copies, current), longest, highestEpoch };
    }
  }
}

function fateOf(
  { replicas, isr, elr }: PartitionRegistration,
  copies: readonly Copy[],
  current: number[],
): PartitionFate {
  if (copies.length === 0) return 'withoutCopy';
  if (!copies.some(({ node }) => isr.includes(node) || elr.includes(node))) return 'unclean';
  const isWhole = replicas.every((id) => current.includes(id) && copies.some(({ node }) => node === id));
  return isWhole ? 'intact' : 'suspect';
}

/** A copy outside the assignment is returned only if it is longer than all assigned ones, and then alone. */
function longestOf(copies: readonly Copy[], replicas: readonly NodeId[]): Copy[] {
  if (copies.length === 0) return [];
  const best = copies.reduce((best, next) => (compare(next, best) > 0 ? next : best));
  const assigned = copies.filter((copy) => replicas.includes(copy.node) && compare(copy, best) === 0);
  return assigned.length > 0 ? assigned : [best];
}

/** A log that retention has emptied may have no epoch left. Its end offset then decides alone. */
function compare(one: Copy, other: Copy): number {
  const hasEpochs = one.lastEpoch !== NO_EPOCH && other.lastEpoch !== NO_EPOCH;
  return (hasEpochs ? one.lastEpoch - other.lastEpoch : 0) || one.endOffset - other.endOffset;
}

function copiesByPartition(survivors: readonly SurvivorCopies[]): Map<string, Copy[]> {
  const all = new Map<string, Copy[]>();
  for (const { id, topics } of survivors) {
    for (const { topicId, partitions, lastEpochs, endOffsets } of topics) {
      for (const [index, partition] of partitions.entries()) {
        const key = `${topicId}-${partition}`;
        const copy = { node: id as NodeId, lastEpoch: lastEpochs[index]!, endOffset: endOffsets[index]! };
        all.set(key, [...(all.get(key) ?? []), copy]);
      }
    }
  }
  return all;
}
