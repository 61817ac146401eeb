// The replicas of one broker. Start with partition.ts, one replica, and replica-manager.ts, which gives each its role
// from the metadata. A leader appends a batch, its followers fetch and flush it, the high watermark passes it, and the
// waiting Produce and Fetch requests complete.
//
// Truncation after a leader change: divergence.ts. Corrupt logs: corrupt-replicas.ts. Failed log directories:
// offline-replicas.ts. Throttles of reassignments: replication-throttle.ts. A topic's effective config:
// topic-configuration.ts.
//
// leader/    leadership.ts shrinks and expands the ISR (isr-state.ts), and isr-proposals.ts sends that to the
//            controller. The high watermark: high-watermark.ts. A Produce waits for a slow disk in append-admission.ts,
//            and for its acks in delayed-append.ts. A consumer's Fetch waits in delayed-fetch.ts, reads in
//            read-partition.ts, passes empty batches with empty-batches.ts, and gets memory in fetch-allowance.ts.
//            Followers' fetches: replica-fetch-session.ts.
//            Confirming that this broker still leads: leadership-checks.ts. Planned leader changes: handovers.ts,
//            handover.ts. DeleteRecords: delayed-deletion.ts.
// follower/  replica-fetcher.ts fetches from one leader, and copy-leader.ts appends the result.
// mirror/    The replicas of mirror topics, which reject producers until their promotion: mirror-replica.ts.
// remote/    What a replica needs of tiered storage: remote-log.ts.

export { divergence } from './divergence.ts';
export type { AppendRequest } from './leader/delayed-append.ts';
export { DelayedDeletion } from './leader/delayed-deletion.ts';
export type { FetchRequest, FetchTarget, PartitionFetchResult } from './leader/delayed-fetch.ts';
export { FetchAllowance } from './leader/fetch-allowance.ts';
export type { IsrController } from './leader/isr-proposals.ts';
export type { Acks, AppendWaiter } from './leader/parked-appends.ts';
export { type PartitionRead, tieredDivergence } from './leader/read-partition.ts';
export { RejectedBatches, type TopicIdPartition } from './leader/rejected-batches.ts';
export type { MirrorReplica } from './mirror/mirror-replica.ts';
export type { PartitionWatcher } from './partition.ts';
export { Partition } from './partition.ts';
export type { PartitionEvent } from './partition-watchers.ts';
export type { RemoteLog, TimedOffset } from './remote/remote-log.ts';
export type { ReplicaCounts } from './replica-counts.ts';
export type { CompactionState, EpochEnd, LeaderAppend, LogRead, ReplicaLog, ReplicaLogs } from './replica-log.ts';
export { type FlushedPosition, ReplicaManager, type ReplicaManagerOptions } from './replica-manager.ts';
export type { ReplicaRole } from './replica-role.ts';
export { ReplicationQuota } from './replication-quota.ts';
export { topicConfiguration } from './topic-configuration.ts';
export { encodeMarker, type TransactionMarker } from './transaction-marker.ts';
