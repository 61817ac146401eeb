import type { TopicPartition } from '../record.ts';

/** Values by partition, in the order in which they came. It is asked for each record, so it builds no name to look one up. */
export class PartitionMap<Value> {
  readonly #topics = new Map<string, Map<number, Value>>();
  readonly #values = new Set<Value>();

  get({ topic, partition }: TopicPartition): Value | undefined {
    return this.#topics.get(topic)?.get(Number(partition)); // code without types may give a text
  }

  /** For a partition that has none. */
  add({ topic, partition }: TopicPartition, value: Value): void {
    if (!this.#topics.has(topic)) this.#topics.set(topic, new Map());
    this.#topics.get(topic)!.set(Number(partition), value);
    this.#values.add(value);
  }

  delete(place: TopicPartition): void {
    const value = this.get(place);
    if (value === undefined) return;
    this.#values.delete(value);
    const ofTopic = this.#topics.get(place.topic)!;
    ofTopic.delete(Number(place.partition));
    if (ofTopic.size === 0) this.#topics.delete(place.topic);
  }

  clear(): void {
    this.#topics.clear();
    this.#values.clear();
  }

  values(): IterableIterator<Value> {
    return this.#values.values();
  }
}
