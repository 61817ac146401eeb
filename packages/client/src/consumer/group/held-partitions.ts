import { partitionName } from '@moldau/core';
import type { TopicPartition } from '../../record.ts';
import { PartitionMap } from '../partition-map.ts';
import { type GroupPartition, HeldPartition } from './held-partition.ts';

export interface HeldPartitionsOptions {
  /**
   * Takes over new partitions. Resolves when their records may be delivered, or when they have left the state `taking`.
   */
  readonly take: (partitions: readonly HeldPartition[]) => Promise<void>;
  /** Revokes partitions. Resolves when the consumer no longer uses them. */
  readonly release: (partitions: readonly HeldPartition[]) => Promise<void>;
  /** Called after partitions have been revoked. */
  readonly released: () => void;
}

/** Reconciles the partitions that a member owns with its target assignment, one step at a time per partition. */
export class HeldPartitions {
  readonly #options: HeldPartitionsOptions;
  readonly #held = new PartitionMap<HeldPartition>();
  #target: ReadonlyMap<string, GroupPartition> = new Map();

  constructor(options: HeldPartitionsOptions) {
    this.#options = options;
  }

  /** Includes the partitions that are being taken over or revoked. */
  [Symbol.iterator](): IterableIterator<HeldPartition> {
    return this.#held.values();
  }

  get(partition: TopicPartition): HeldPartition | undefined {
    return this.#held.get(partition);
  }

  assign(partitions: readonly GroupPartition[]): void {
    this.#target = new Map(partitions.map((partition) => [partitionName(partition), partition]));
    this.#reconcile();
  }

  /** Drops all partitions at once, without revoking them, and returns them. */
  lose(): HeldPartition[] {
    const lost = [...this.#held.values()];
    this.#target = new Map();
    this.#held.clear();
    for (const partition of lost) partition.state = 'gone';
    return lost;
  }

  #reconcile(): void {
    const surplus = [...this.#held.values()].filter((held) => {
      const target = this.#target.get(partitionName(held));
      const isWanted = target?.topicId.equals(held.topicId) === true;
      return !isWanted && (held.state === 'taking' || held.state === 'held');
    });
    const missing = [...this.#target.values()]
      .filter((target) => this.get(target) === undefined)
      .map((target) => new HeldPartition(target));
    for (const held of missing) this.#held.add(held, held);
    for (const held of surplus) held.state = 'releasing';
    if (missing.length > 0) void this.#options.take(missing);
    if (surplus.length > 0) void this.#options.release(surplus).then(() => this.#released(surplus));
  }

  #released(partitions: readonly HeldPartition[]): void {
    for (const held of partitions) {
      if (held.state === 'gone') continue;
      held.state = 'gone';
      this.#held.delete(held);
    }
    this.#reconcile(); // A released partition may have been assigned to this member again meanwhile.
    this.#options.released();
  }
}
