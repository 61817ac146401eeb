import { partitionName } from '@moldau/core';
import type { ClusterView } from '../../cluster/cluster-view.ts';
import type { StartingPoint, TopicPartition } from '../../record.ts';
import { type GroupPartition, NO_TOPIC_ID } from './group-member.ts';

type Named = TopicPartition & { readonly from?: StartingPoint | undefined };

/**
 * The partitions of a consumer that commits to a group without joining it. No coordinator sends it their topic ids, so
 * it takes them from the metadata.
 */
export class NamedPartitions {
  readonly #named: readonly Named[];
  readonly #ids = new Map<string, Buffer>();
  readonly #starts = new Map<string, StartingPoint>();

  constructor(named: readonly Named[]) {
    this.#named = named;
    for (const each of named) if (each.from !== undefined) this.#starts.set(partitionName(each), each.from);
  }

  get all(): GroupPartition[] {
    return this.#named.map(({ topic, partition }) => ({ topic, partition, topicId: this.idOf(topic) }));
  }

  idOf(topic: string): Buffer {
    return this.#ids.get(topic) ?? NO_TOPIC_ID;
  }

  /** The partition's `from` option. It applies where no offset is committed, but not to a later topic of that name. */
  startOf(partition: TopicPartition): StartingPoint | undefined {
    return this.#starts.get(partitionName(partition));
  }

  /** Returns true if a topic's id has become known, or has changed because the topic was created again. */
  update({ topics }: ClusterView): boolean {
    const changed = this.#named.filter(({ topic }) => {
      const seen = topics.get(topic);
      return seen !== undefined && seen.partitions.length > 0 && !seen.id.equals(this.idOf(topic));
    });
    for (const each of changed) if (this.#ids.has(each.topic)) this.#starts.delete(partitionName(each));
    for (const { topic } of changed) this.#ids.set(topic, topics.get(topic)!.id);
    return changed.length > 0;
  }
}
