import type { Instant } from '@moldau/core';
import type { TopicView } from '../cluster/cluster-view.ts';
import { Fifo } from './fifo.ts';
import { PartitionQueue, type PartitionQueueOptions } from './partition-queue.ts';
import type { PendingRecord } from './pending-record.ts';
import type { RecordPartitioner } from './record-partitioner.ts';

/** The partitions of one topic, and the records that cannot go to one yet: the topic or room for them is missing. */
export class TopicQueue {
  readonly name: string;
  readonly partitioner: RecordPartitioner;
  readonly partitions: PartitionQueue[] = [];
  readonly anteroom = new Fifo<PendingRecord>();
  /** Records for partitions nobody has told of yet: added a moment ago, or named by mistake. */
  readonly early = new Fifo<PendingRecord>();
  /** Since when brokers say that there is no such topic. */
  missingSince: Instant | undefined;
  id: Buffer = Buffer.alloc(0);
  readonly #options: PartitionQueueOptions;

  constructor(name: string, partitioner: RecordPartitioner, options: PartitionQueueOptions) {
    this.name = name;
    this.partitioner = partitioner;
    this.#options = options;
  }

  /** Answers records that had a partition and wait for another: the topic was made anew with fewer. */
  update(view: TopicView | undefined, now: Instant): PendingRecord[] {
    if (view === undefined) return [];
    if (view.partitions.length === 0) {
      this.missingSince ??= now;
      return [];
    }
    this.missingSince = undefined;
    const another = !view.id.equals(this.id);
    this.id = view.id;
    const displaced = another ? this.#displace(view.partitions.length) : [];
    for (const [index, { leader, leaderEpoch }] of view.partitions.entries()) {
      this.partitions[index] ??= new PartitionQueue(this.name, index, this.#options);
      const partition = this.partitions[index];
      if (another) {
        partition.leaderEpoch = -1;
        partition.restart();
      }
      partition.lead(leader, leaderEpoch);
    }
    return displaced;
  }

  #displace(partitionsLeft: number): PendingRecord[] {
    const displaced = this.partitions.splice(partitionsLeft).flatMap((partition) => partition.clear());
    const takenLater = this.anteroom.length;
    for (const record of displaced.sort((a, b) => a.takenAt - b.takenAt)) this.anteroom.push(record);
    for (let moved = 0; moved < takenLater; moved++) this.anteroom.push(this.anteroom.shift()!);
    return displaced;
  }
}
