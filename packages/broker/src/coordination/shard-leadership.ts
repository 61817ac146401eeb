import type { ShardLog, Shards } from '@moldau/coordinator';
import type { Partition, PartitionEvent, PartitionWatcher } from '@moldau/replication';
import { PartitionShardLog, type PartitionShardLogPorts } from './partition-shard-log.ts';

type AnyShards = Pick<Shards<never, never, object>, 'topicName' | 'end' | 'committed'> & {
  begin(partition: number, log: ShardLog): void;
};

/**
 * Loads a coordinator's state (a shard) when this broker becomes the leader of a partition of an internal topic, and
 * unloads it when the leadership ends.
 */
export class ShardLeadership implements PartitionWatcher {
  readonly #shards: AnyShards;
  readonly #ports: PartitionShardLogPorts;

  constructor(shards: AnyShards, ports: PartitionShardLogPorts) {
    this.#shards = shards;
    this.#ports = ports;
  }

  /** Called when this broker gains or loses the leadership of a partition. */
  onLeadershipChange(partition: Partition): void {
    const { role } = partition;
    partition.unwatch(this);
    if (role.kind !== 'leader') return this.#shards.end(partition.partition);
    partition.watch(this);
    this.#shards.begin(
      partition.partition,
      new PartitionShardLog(partition, partition.leaderEpoch, role.epochStart, this.#ports),
    );
  }

  partitionChanged(partition: Partition, change: PartitionEvent): void {
    if (change === 'high-watermark') this.#shards.committed(partition.partition, partition.highWatermark);
  }
}
