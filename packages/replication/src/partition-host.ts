import type { BrokerEpoch, NodeId } from '@moldau/core';
import type { ReplicaPeers } from './leader/leadership.ts';
import type { OtherReplicas } from './leader/read-partition.ts';
import type { RejectedBatches } from './leader/rejected-batches.ts';

/** What a partition needs from its broker. */
export interface HostOf<Partition> extends OtherReplicas {
  readonly peers: ReplicaPeers;
  readonly nodeId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  /** The value of `replica.lag.time.max.ms`. */
  readonly lagMaxMs: number;
  /** The rejected batches of idempotent producers, shared by all partitions. */
  readonly rejectedBatches: RejectedBatches;
  /** Queues the partition's pending ISR change for the next AlterPartition request. */
  scheduleIsrProposal(partition: Partition): void;
  /** Called when this broker gains or loses the leadership of the partition. */
  onLeadershipChange(partition: Partition): void;
}
