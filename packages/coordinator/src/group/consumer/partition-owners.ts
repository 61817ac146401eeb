import { getOrCreate, type TopicId } from '@moldau/core';
import { each, type Partitions } from './partitions.ts';

const NONE: readonly string[] = [];

/**
 * The members that own each partition, as assigned or pending revocation. A partition has at most one owner, except
 * temporarily while a shard loads a compacted log.
 */
export class PartitionOwners {
  readonly #owners = new Map<TopicId, Map<number, readonly string[]>>();

  add(memberId: string, partitions: Partitions): void {
    const alone = [memberId];
    for (const [topicId, partition] of each(partitions)) {
      const topic = getOrCreate(this.#owners, topicId, () => new Map());
      const owners = topic.get(partition);
      if (!owners?.includes(memberId)) topic.set(partition, owners === undefined ? alone : [...owners, memberId]);
    }
  }

  remove(memberId: string, partitions: Partitions): void {
    for (const [topicId, partition] of each(partitions)) {
      const topic = this.#owners.get(topicId);
      const others = topic?.get(partition)?.filter((owner) => owner !== memberId) ?? NONE;
      if (others.length > 0) topic?.set(partition, others);
      else topic?.delete(partition);
      if (topic?.size === 0) this.#owners.delete(topicId);
    }
  }

  /** Whether no other member owns the partition. */
  isFreeFor(memberId: string, topicId: TopicId, partition: number): boolean {
    const owners = this.#owners.get(topicId)?.get(partition) ?? NONE;
    return owners.every((owner) => owner === memberId);
  }
}
