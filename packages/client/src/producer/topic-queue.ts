import { type Instant, pushAll } from '@moldau/core';
import type { TopicView } from '../cluster/cluster-view.ts';
import { PartitionQueue, type PartitionQueueOptions } from './partition-queue.ts';
import type { PendingRecord } from './pending-record.ts';
import type { RecordPartitioner } from './record-partitioner.ts';
import { WaitingRecords } from './waiting-records.ts';

/** The partition queues of one topic, and its records that are not in a batch yet. */
export class TopicQueue {
  readonly name: string;
  readonly partitioner: RecordPartitioner;
  readonly partitions: PartitionQueue[] = [];
  /** Records that wait for the topic's metadata or for buffer space. */
  readonly blocked = new WaitingRecords();
  /** Records for partitions that the metadata lacks. Such a partition was either just added, or is a mistake. */
  readonly awaitingPartition = new WaitingRecords();
  /** When brokers first reported that the topic does not exist. */
  missingSince: Instant | undefined;
  id: Buffer = Buffer.alloc(0);
  readonly #options: PartitionQueueOptions;
  readonly #retired: PartitionQueue[] = [];

  constructor(name: string, partitioner: RecordPartitioner, options: PartitionQueueOptions) {
    this.name = name;
    this.partitioner = partitioner;
    this.#options = options;
  }

  /**
   * Applies new metadata. Returns the records that need another partition, because the topic was created again with
   * fewer.
   */
  update(view: TopicView | undefined, now: Instant): PendingRecord[] {
    if (view === undefined) return [];
    if (view.partitions.length === 0) {
      this.missingSince ??= now;
      return [];
    }
    this.missingSince = undefined;
    pushAll(this.partitions, this.#retired.splice(0));
    const isNewTopic = !view.id.equals(this.id);
    this.id = view.id;
    const displaced = isNewTopic ? this.#displace(view.partitions.length) : [];
    for (const [index, { leader, leaderEpoch }] of view.partitions.entries()) {
      this.partitions[index] ??= new PartitionQueue(this.name, index, this.#options);
      const partition = this.partitions[index];
      if (isNewTopic) {
        partition.leaderEpoch = -1;
        partition.restart();
      }
      partition.setLeader(leader, leaderEpoch);
    }
    return displaced;
  }

  /** Makes further records wait for metadata. The sequence numbers stay, because the same topic may reappear. */
  retire(): void {
    pushAll(this.#retired, this.partitions.splice(0));
  }

  #displace(partitionsLeft: number): PendingRecord[] {
    const displaced = this.partitions.splice(partitionsLeft).flatMap((partition) => partition.clear());
    const alreadyBlocked = this.blocked.length;
    for (const record of displaced.sort((a, b) => a.acceptedAt - b.acceptedAt)) this.blocked.push(record);
    for (let moved = 0; moved < alreadyBlocked; moved++) this.blocked.push(this.blocked.shift()!);
    return displaced;
  }
}
