import type { TopicPartition } from '../record.ts';

/** Values by partition, in insertion order. It is queried for each record, so it avoids building a string key. */
export class PartitionMap<Value> {
  readonly #topics = new Map<string, Map<number, Value>>();
  readonly #values = new Set<Value>();

  get({ topic, partition }: TopicPartition): Value | undefined {
    return this.#topics.get(topic)?.get(Number(partition)); // Untyped code may pass a string.
  }

  /** The partition must not have a value yet. */
  add({ topic, partition }: TopicPartition, value: Value): void {
    if (!this.#topics.has(topic)) this.#topics.set(topic, new Map());
    this.#topics.get(topic)!.set(Number(partition), value);
    this.#values.add(value);
  }

  delete(key: TopicPartition): void {
    const value = this.get(key);
    if (value === undefined) return;
    this.#values.delete(value);
    const partitions = this.#topics.get(key.topic)!;
    partitions.delete(Number(key.partition));
    if (partitions.size === 0) this.#topics.delete(key.topic);
  }

  clear(): void {
    this.#topics.clear();
    this.#values.clear();
  }

  values(): IterableIterator<Value> {
    return this.#values.values();
  }
}
