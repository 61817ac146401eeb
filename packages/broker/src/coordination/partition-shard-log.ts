import type { ShardLog, ShardRead } from '@moldau/coordinator';
import { type Clock, type ErrorCode, Errors, type IoError, type LeaderEpoch, type Offset } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { Partition, ReplicaManager } from '@moldau/replication';

export interface PartitionShardLogPorts {
  readonly clock: Clock;
  readonly image: Pick<ClusterImage, 'partition'>;
  readonly maxBytes: number;
  readonly replicas: Pick<ReplicaManager, 'prove'>;
}

/** The log that a coordinator reads and writes: one partition of an internal topic, during one leader epoch. */
export class PartitionShardLog implements ShardLog {
  readonly leaderEpoch: LeaderEpoch;
  readonly loadEndOffset: Offset;
  readonly #partition: Partition;
  readonly #ports: PartitionShardLogPorts;

  constructor(partition: Partition, leaderEpoch: LeaderEpoch, loadEndOffset: Offset, ports: PartitionShardLogPorts) {
    this.leaderEpoch = leaderEpoch;
    this.loadEndOffset = loadEndOffset;
    this.#partition = partition;
    this.#ports = ports;
  }

  get maxBytes(): number {
    return this.#ports.maxBytes;
  }
  get startOffset(): Offset {
    return this.#partition.log.startOffset;
  }
  get endOffset(): Offset {
    return this.#partition.log.endOffset;
  }
  get highWatermark(): Offset {
    return this.#partition.highWatermark;
  }

  get pinned(): number {
    return this.#partition.log.pinned;
  }
  set pinned(readers: number) {
    this.#partition.log.pinned = readers;
  }

  /**
   * Appends the batches, unless the metadata image already shows a newer leader epoch that the replica has not applied
   * yet. Records can therefore name only topics that were created before the next election, so the next leader can
   * treat a topic that it does not know as deleted.
   */
  append(batches: Buffer): ErrorCode {
    const registration = this.#ports.image.partition(this.#partition.topicId, this.#partition.partition);
    if (registration !== undefined && registration.leaderEpoch > this.leaderEpoch) return Errors.NOT_LEADER_OR_FOLLOWER;
    return this.#partition.appendFromCoordinator(batches, this.leaderEpoch, this.#ports.clock.wall());
  }

  read(from: Offset, maxBytes: number): ShardRead {
    if (this.#partition.leaderEpoch !== this.leaderEpoch)
      return { kind: 'error', error: Errors.NOT_LEADER_OR_FOLLOWER };
    return this.#partition.log.reader.read(from, this.loadEndOffset, maxBytes, true);
  }

  load(from: Offset, maxBytes: number, done: (error: IoError | null) => void): void {
    this.#partition.log.reader.load(from, maxBytes, done);
  }

  reopen(): ShardLog {
    return new PartitionShardLog(this.#partition, this.leaderEpoch, this.endOffset, this.#ports);
  }

  confirm(done: (isLeader: boolean) => void): void {
    this.#ports.replicas.prove(this.#partition, (isLeader) =>
      done(isLeader && this.#partition.leaderEpoch === this.leaderEpoch),
    );
  }
}
