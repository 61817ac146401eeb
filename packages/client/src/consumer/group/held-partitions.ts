import type { TopicPartition } from '../../record.ts';
import { PartitionMap } from '../partition-map.ts';
import { type GroupPartition, HeldPartition, partitionName } from './held-partition.ts';

export interface HeldPartitionsOptions {
  /** Ends when records of them may be given out, or when one of them is not `taking` any more. */
  readonly take: (partitions: readonly HeldPartition[]) => Promise<void>;
  /** Ends when nothing here needs them any more. */
  readonly release: (partitions: readonly HeldPartition[]) => Promise<void>;
  /** Some were given up. */
  readonly released: () => void;
}

/** Leads what a member has towards what it was told to have, one step after the other for each partition. */
export class HeldPartitions {
  readonly #options: HeldPartitionsOptions;
  readonly #held = new PartitionMap<HeldPartition>();
  #told: ReadonlyMap<string, GroupPartition> = new Map();

  constructor(options: HeldPartitionsOptions) {
    this.#options = options;
  }

  /** Those that it is taking or still giving up, too. */
  [Symbol.iterator](): IterableIterator<HeldPartition> {
    return this.#held.values();
  }

  get(partition: TopicPartition): HeldPartition | undefined {
    return this.#held.get(partition);
  }

  assign(partitions: readonly GroupPartition[]): void {
    this.#told = new Map(partitions.map((partition) => [partitionName(partition), partition]));
    this.#settle();
  }

  /** All are gone at once, and nobody is asked. Answers those that the user knew of. */
  lose(): HeldPartition[] {
    const lost = [...this.#held.values()];
    this.#told = new Map();
    this.#held.clear();
    for (const partition of lost) partition.state = 'gone';
    return lost;
  }

  #settle(): void {
    const surplus = [...this.#held.values()].filter((held) => {
      const told = this.#told.get(partitionName(held));
      const isWanted = told?.topicId.equals(held.topicId) === true;
      return !isWanted && (held.state === 'taking' || held.state === 'held');
    });
    const missing = [...this.#told.values()]
      .filter((told) => this.get(told) === undefined)
      .map((told) => new HeldPartition(told));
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
    this.#settle(); // it may have been told to take one of them again
    this.#options.released();
  }
}
