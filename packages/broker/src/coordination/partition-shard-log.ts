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

/** The log of a coordinator shard: one partition of an internal topic during one leader epoch. */
export class PartitionShardLog implements ShardLog {
  readonly leaderEpoch: LeaderEpoch;
  readonly epochStart: Offset;
  readonly #partition: Partition;
  readonly #ports: PartitionShardLogPorts;

  constructor(partition: Partition, epochStart: Offset, ports: PartitionShardLogPorts) {
    this.leaderEpoch = partition.leaderEpoch;
    this.epochStart = epochStart;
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
   * Rejects the append if the image already contains the next leader election; the image can be ahead of the replica's
   * role. So the image of every later leader contains all topics that the records name, unless they were deleted.
   */
  append(batches: Buffer): ErrorCode {
    const registration = this.#ports.image.partition(this.#partition.topicId, this.#partition.partition);
    if (registration !== undefined && registration.leaderEpoch > this.leaderEpoch) return Errors.NOT_LEADER_OR_FOLLOWER;
    return this.#partition.appendFromCoordinator(batches, this.leaderEpoch, this.#ports.clock.wall());
  }

  read(from: Offset, maxBytes: number): ShardRead {
    if (this.#partition.leaderEpoch !== this.leaderEpoch)
      return { kind: 'error', error: Errors.NOT_LEADER_OR_FOLLOWER };
    return this.#partition.log.reader.read(from, this.epochStart, maxBytes, true);
  }

  load(from: Offset, maxBytes: number, done: (error: IoError | null) => void): void {
    this.#partition.log.reader.load(from, maxBytes, done);
  }

  confirm(done: (isLeader: boolean) => void): void {
    this.#ports.replicas.prove(this.#partition, (isLeader) =>
      done(isLeader && this.#partition.leaderEpoch === this.leaderEpoch),
    );
  }
}
