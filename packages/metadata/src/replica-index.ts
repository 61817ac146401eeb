import { getOrCreate, type NodeId, type TopicId } from '@moldau/core';
import type { PartitionRegistration } from './partition-registration.ts';

interface Hosted {
  readonly partitions: Map<TopicId, Set<number>>;
  replicas: number;
  preferred: number;
}

/** Indexes partitions by broker, so that handling a broker's failure visits only its own partitions. */
export class ReplicaIndex {
  readonly #brokers = new Map<NodeId, Hosted>();

  update(before: PartitionRegistration | undefined, after: PartitionRegistration | undefined): void {
    if (before?.replicas === after?.replicas) return;
    for (const id of before?.replicas ?? []) this.#remove(id, before!);
    for (const id of after?.replicas ?? []) this.#add(id, after!);
  }

  *partitionsOf(id: NodeId): Generator<readonly [TopicId, number]> {
    for (const [topicId, partitions] of this.#brokers.get(id)?.partitions ?? []) {
      for (const partition of partitions) yield [topicId, partition];
    }
  }

  /** The number of replicas assigned to the broker, and how many of them are preferred leaders. */
  load(id: NodeId): { readonly replicas: number; readonly preferred: number } {
    return this.#brokers.get(id) ?? { replicas: 0, preferred: 0 };
  }

  #add(id: NodeId, partition: PartitionRegistration): void {
    const hosted = this.#brokers.get(id) ?? { partitions: new Map<TopicId, Set<number>>(), replicas: 0, preferred: 0 };
    this.#brokers.set(id, hosted);
    getOrCreate(hosted.partitions, partition.topicId, () => new Set()).add(partition.partition);
    hosted.replicas++;
    if (partition.replicas[0] === id) hosted.preferred++;
  }

  #remove(id: NodeId, partition: PartitionRegistration): void {
    const hosted = this.#brokers.get(id);
    const numbers = hosted?.partitions.get(partition.topicId);
    if (hosted === undefined || !numbers?.delete(partition.partition)) return;
    if (numbers.size === 0) hosted.partitions.delete(partition.topicId);
    hosted.replicas--;
    if (partition.replicas[0] === id) hosted.preferred--;
    if (hosted.replicas === 0) this.#brokers.delete(id);
  }
}
