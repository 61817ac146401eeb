// The group coordinator and the transaction coordinator. A shard is the state of one partition of their internal
// topics. Start with group/group-shard.ts or transaction/transaction-shard.ts. A shard turns a request into records,
// replays them, and responds when they are committed. broker/src/coordination/ connects shards to replicas and
// requests. Limits on the ids in requests: request-limits.ts.
//
// runtime/         shards.ts keeps a shard for each led partition. shard-host.ts runs one, and shard-loader.ts loads
//                  it.
// group/           Offsets: commit-offsets.ts, commit-in-transaction.ts, fetch-offsets.ts, delete-offsets.ts. Their
//                  expiry, and that of empty groups: offset-expiry.ts, renew-offsets.ts. Offsets from mirrors:
//                  copy-offsets.ts, stalled-copies.ts. DeleteGroups: delete-groups.ts.
// group/classic/   Rebalances of the classic protocol: join-group.ts, complete-join.ts, sync-group.ts, leave-group.ts.
//                  Session timeouts: classic-member.ts, classic-groups.ts.
// group/consumer/  KIP-848, which the SDK uses. heartbeat.ts moves a member towards its target (target-assignment.ts)
//                  in steps (reconcile.ts). Assignors: uniform-assignor.ts, range-assignor.ts,
//                  copartitioned-assignor.ts. Timeouts: member-deadlines.ts, due-work.ts. Patterns: pattern-search.ts.
//                  Groups with both protocols: protocol-switch.ts.
// group/share/     Members of share groups: share-groups.ts. Their partitions: assign-shares.ts. Stored progress:
//                  store-share-state.ts. Resets: share-offsets.ts.
// transaction/     The states of a transaction: transaction.ts. Epochs and fencing: init-producer-id.ts. Commit and
//                  abort: end-transaction.ts. Timeouts: transaction-shard.ts. Expiry of idle ids:
//                  transactional-id-expiry.ts.

export type { Group, GroupProtocol, OffsetClient } from './group/group.ts';
export type {
  CopiedOffset,
  CopyResponse,
  GroupCallName,
  GroupCalls,
  GroupClient,
  GroupInput,
  GroupReply,
} from './group/group-calls.ts';
export type { GroupPorts } from './group/group-ports.ts';
export { GroupShard } from './group/group-shard.ts';
export type { GroupSurvey, TopicCommits } from './group/group-survey.ts';
export { type OffsetRange, OffsetRanges } from './group/share/offset-ranges.ts';
export { SHARE_MEMBER_ID_MAX } from './group/share/share-heartbeat.ts';
export {
  FINISHED_RANGE,
  RecordState,
  type ShareOpening,
  type ShareOperation,
  type ShareProgress,
  type ShareResult,
  type StoredRange,
  type StoredShareState,
  suspectThreshold,
} from './group/share/share-state.ts';
export { checkGroupId, checkGroupRequest, checkTransactionalId, type ExceededLimit } from './request-limits.ts';
export type {
  Caller,
  CoordinatorDecision,
  CoordinatorEffect,
  CoordinatorShard,
  Moment,
  ShardEntry,
  ShardMarker,
} from './runtime/coordinator-shard.ts';
export { distinctIds, IdMap } from './runtime/id-map.ts';
export type { ShardEnvironment, ShardHost } from './runtime/shard-host.ts';
export type { ShardLog, ShardRead } from './runtime/shard-log.ts';
export { shardOf } from './runtime/shard-of.ts';
export { Shards } from './runtime/shards.ts';
export { stateNames } from './transaction/transaction.ts';
export type {
  MarkerRound,
  TopicPartitions,
  TransactionCallName,
  TransactionCalls,
  TransactionInput,
  TransactionReply,
  TransactionVersion,
} from './transaction/transaction-calls.ts';
export { TransactionShard } from './transaction/transaction-shard.ts';
