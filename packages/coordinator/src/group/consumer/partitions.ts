import type { TopicId } from '@moldau/core';
import { sortBy } from '../sort-by.ts';

/** Partition numbers, as a set or as the keys of a map. */
interface Numbers {
  readonly size: number;
  has(partition: number): boolean;
  keys(): Iterable<number>;
}

/** Partitions by topic. No topic has an empty entry. */
export type Partitions = ReadonlyMap<TopicId, Numbers>;

export const NO_PARTITIONS: ReadonlyMap<TopicId, never> = new Map<TopicId, never>();

/** The form used in requests, responses and records. */
export interface TopicPartitions {
  readonly topicId: TopicId;
  readonly partitions: readonly number[];
}

export function* each(partitions: Partitions): Generator<[topicId: TopicId, partition: number]> {
  for (const [topicId, numbers] of partitions) for (const partition of numbers.keys()) yield [topicId, partition];
}

export function includes(partitions: Partitions, topicId: TopicId, partition: number): boolean {
  return partitions.get(topicId)?.has(partition) ?? false;
}

export function includesAll(partitions: Partitions, part: Partitions): boolean {
  for (const [topicId, partition] of each(part)) if (!includes(partitions, topicId, partition)) return false;
  return true;
}

export function overlap(some: Partitions, others: Partitions): boolean {
  for (const [topicId, partition] of each(some)) if (includes(others, topicId, partition)) return true;
  return false;
}

export function areSame(some: Partitions, others: Partitions): boolean {
  if (some.size !== others.size) return false;
  for (const [topicId, { size }] of some) if (others.get(topicId)?.size !== size) return false;
  return includesAll(some, others);
}

/** Sorts the partition numbers, so that equal sets produce equal records. */
export function listed(partitions: Partitions): TopicPartitions[] {
  const topics: TopicPartitions[] = [];
  for (const [topicId, numbers] of partitions)
    topics.push({ topicId, partitions: sortBy([...numbers.keys()], (partition) => partition) });
  return topics;
}

/** Merges topics that are listed more than once. */
export function partitionsOf(list: readonly TopicPartitions[]): ReadonlyMap<TopicId, ReadonlySet<number>> {
  const found = new Map<TopicId, Set<number>>();
  for (const { topicId, partitions } of list) {
    if (partitions.length === 0) continue;
    const numbers = found.get(topicId);
    if (numbers === undefined) found.set(topicId, new Set(partitions));
    else for (const partition of partitions) numbers.add(partition);
  }
  return found;
}
