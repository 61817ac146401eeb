import { IdMap } from '../runtime/id-map.ts';
/** Identifies a committed offset. */
export interface OffsetKey {
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
}

/**
 * A map from group, topic and partition to a value. It is nested, so that each group id and topic name is stored only
 * once.
 */
export class OffsetMap<Value> {
  readonly #groups = new IdMap<Map<string, Map<number, Value>>>();

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  get({ group, topic, partition }: OffsetKey): Value | undefined {
    return this.#groups.get(group)?.get(topic)?.get(partition);
  }

  set({ group, topic, partition }: OffsetKey, value: Value): void {
    const topics = this.#groups.get(group) ?? new Map<string, Map<number, Value>>();
    if (topics.size === 0) this.#groups.set(group, topics);
    const partitions = topics.get(topic) ?? new Map<number, Value>();
    if (partitions.size === 0) topics.set(topic, partitions);
    partitions.set(partition, value);
  }

  delete({ group, topic, partition }: OffsetKey): void {
    const topics = this.#groups.get(group);
    const partitions = topics?.get(topic);
    if (topics === undefined || !partitions?.delete(partition)) return;
    if (partitions.size === 0) topics.delete(topic);
    if (topics.size === 0) this.#groups.delete(group);
  }

  groups(): IterableIterator<string> {
    return this.#groups.keys();
  }

  has(group: string): boolean {
    return this.#groups.has(group);
  }

  topicsOf(group: string): ReadonlyMap<string, ReadonlyMap<number, Value>> {
    return this.#groups.get(group) ?? NONE;
  }
}

const NONE: ReadonlyMap<string, ReadonlyMap<number, never>> = new Map();
