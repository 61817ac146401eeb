import { getOrCreate, partitionName } from '@moldau/core';
import type { TopicPartition } from '../record.ts';

/** Names one partition, several partitions of a topic, or with neither field the whole topic. */
export interface PartitionSelection {
  /** The topic's name. */
  readonly topic: string;
  /** One partition. */
  readonly partition?: number | undefined;
  /** Several partitions. */
  readonly partitions?: readonly number[] | undefined;
}

interface TopicPauses {
  /** Applies to the partitions without an entry. If it is undefined, the consumer's default does. */
  whole: boolean | undefined;
  readonly partitions: Map<number, boolean>;
}

/**
 * What the application has paused. It is kept by name, so it applies to partitions that are assigned later, and outlasts a
 * rebalance in which a classic group takes all partitions away and gives some back.
 */
export class Pauses {
  #all = false;
  readonly #topics = new Map<string, TopicPauses>();
  /** The result of the last rebalance. A consumer that names its partitions has none, and they never move. */
  #owned: readonly TopicPartition[] | undefined;

  has({ topic, partition }: TopicPartition): boolean {
    const pauses = this.#topics.get(topic);
    return pauses?.partitions.get(partition) ?? pauses?.whole ?? this.#all;
  }

  /** Without a selection it applies to all topics. */
  set(selections: readonly PartitionSelection[] | undefined, isPaused: boolean): void {
    if (selections === undefined) {
      this.#all = isPaused;
      return this.#topics.clear();
    }
    for (const { topic, partition, partitions = partition === undefined ? undefined : [partition] } of selections) {
      const pauses = getOrCreate(this.#topics, topic, (): TopicPauses => ({ whole: undefined, partitions: new Map() }));
      for (const each of partitions ?? []) pauses.partitions.set(each, isPaused);
      if (partitions !== undefined) continue;
      pauses.whole = isPaused;
      pauses.partitions.clear();
    }
  }

  /** Resumes the partitions that the member has given up for a rebalance, and may get back. */
  resumeOwned(): void {
    this.set(this.#owned ?? [], false);
  }

  /** Called with the result of a rebalance, or with nothing when the member has lost its partitions. */
  rebalanced(assigned: readonly TopicPartition[]): void {
    const before = this.#owned ?? [];
    this.#owned = assigned;
    this.left(before);
  }

  /**
   * Forgets those of the partitions that have moved to other members, because the application no longer finds them in its
   * assignment, and so would never resume them. It may pause them until their revocation ends, so call it then too.
   */
  left(partitions: readonly TopicPartition[]): void {
    if (this.#owned === undefined) return;
    const kept = new Set(this.#owned.map(partitionName));
    for (const each of partitions)
      if (!kept.has(partitionName(each))) this.#topics.get(each.topic)?.partitions.delete(each.partition);
  }
}
