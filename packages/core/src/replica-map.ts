import type { TopicId } from './ids.ts';

/** A map with one value per replica on a node. Nested maps use less memory than composite keys. */
export class ReplicaMap<Value> {
  readonly #topics = new Map<TopicId, Map<number, Value>>();

  get(topicId: TopicId, partition: number): Value | undefined {
    return this.#topics.get(topicId)?.get(partition);
  }

  set(topicId: TopicId, partition: number, value: Value): void {
    const partitions = this.#topics.get(topicId) ?? new Map<number, Value>();
    this.#topics.set(topicId, partitions.set(partition, value));
  }

  /** The values of one topic. */
  of(topicId: TopicId): Iterable<Value> {
    return this.#topics.get(topicId)?.values() ?? [];
  }

  /** Returns false if there was no value. */
  delete(topicId: TopicId, partition: number): boolean {
    const partitions = this.#topics.get(topicId);
    if (!partitions?.delete(partition)) return false;
    if (partitions.size === 0) this.#topics.delete(topicId);
    return true;
  }

  /** Iterates over the values, grouped by topic. */
  *[Symbol.iterator](): Generator<Value> {
    for (const partitions of this.#topics.values()) for (const value of partitions.values()) yield value;
  }
}
