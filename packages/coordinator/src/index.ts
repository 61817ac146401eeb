export { NamePattern, PatternSyntaxError } from '@moldau/core';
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
