import type { MoldauError } from '@moldau/core';
import type { TopicPartition } from '../record.ts';
import type { CallOptions } from './admin-contract.ts';

/** The options of {@link Admin.listGroups}. */
export interface ListGroupsOptions extends CallOptions {
  /** Lists only the groups in one of these states, such as `Stable`. */
  states?: readonly string[] | undefined;
  /** Lists only the groups of one of these types. */
  types?: readonly ListedGroup['type'][] | undefined;
}

/** The summary of a consumer group. */
export interface ListedGroup {
  /** The group id. */
  readonly group: string;
  /** The rebalance protocol. `consumer` is the protocol of KIP-848, and `share` marks a queue. */
  readonly type: 'classic' | 'consumer' | 'share';
  /** Kafka's name for the state of the group, such as `Empty` or `Stable`. */
  readonly state: string;
  /** `consumer` for a group of consumers, or an empty string for a group that only has committed offsets. */
  readonly protocolType: string;
}

/** A member of a consumer group. */
export interface GroupMember {
  /** The member id. */
  readonly id: string;
  /** The `group.instance.id` of a static member, otherwise an empty string. */
  readonly instanceId: string;
  /** The member's `client.id`. */
  readonly clientId: string;
  /** The host from which the member connected. */
  readonly host: string;
  /** The partitions assigned to the member, sorted by topic and partition. */
  readonly assignment: readonly TopicPartition[];
}

/** A consumer group and its members. */
export interface GroupDescription extends ListedGroup {
  /** The partition assignor, such as `range` or `uniform`. */
  readonly assignor: string;
  /** The broker id of the group coordinator. */
  readonly coordinator: number;
  /** The current members. */
  readonly members: readonly GroupMember[];
  /** Why the group could not be described, such as `GROUP_ID_NOT_FOUND`, or undefined. */
  readonly error: MoldauError | undefined;
}

/** An offset that a group has committed. */
export interface GroupOffset extends TopicPartition {
  /** The offset of the next record that the group reads. */
  readonly offset: number;
  /** The leader epoch of the preceding record, or -1 if it is unknown. */
  readonly leaderEpoch: number;
  /** The text that was committed with the offset. */
  readonly metadata: string;
}

/** An offset to commit for a group. */
export interface NewGroupOffset extends TopicPartition {
  /** The offset of the next record that the group should read. */
  readonly offset: number;
  /** Text to store with the offset. */
  readonly metadata?: string | undefined;
}

/** The options of {@link Admin.alterGroupOffsets}. */
export interface AlterGroupOffsetsOptions extends CallOptions {
  /** Keeps the offsets for at least this many milliseconds, even if the group has no members. */
  readonly retentionMs?: number | undefined;
}

/** The outcome of changing or deleting the committed offset of one partition. */
export interface GroupOffsetResult extends TopicPartition {
  /** Why the operation failed for this partition, or undefined if it succeeded. */
  readonly error: MoldauError | undefined;
}

/** The outcome of deleting one group. */
export interface GroupResult {
  /** The group id. */
  readonly group: string;
  /** Why the group was not deleted, or undefined if it was. */
  readonly error: MoldauError | undefined;
}

/** The options of {@link Admin.groupLag}. */
export interface GroupLagOptions extends CallOptions {
  /** Whether to measure `lagMs`, which reads one record of each lagging partition. Defaults to true. */
  readonly ages?: boolean | undefined;
}

/** The consumer lag of a group in one partition. Unknown numbers are -1. */
export interface PartitionLag extends GroupOffset {
  /** The first offset in the log. */
  readonly logStartOffset: number;
  /** The offset up to which records are committed. */
  readonly highWatermark: number;
  /** The distance from the committed offset to the high watermark, or 0 if the offset is beyond it. */
  readonly lag: number;
  /** The age in milliseconds of the oldest record that the group has not read. */
  readonly lagMs: number;
  /**
   * Set if the committed offset is outside the log. With `below-start`, unread records have been deleted. With
   * `above-end`, the offset belongs to another log or is a mistake.
   */
  readonly outside: 'below-start' | 'above-end' | null;
  /** The id of the member that the partition is assigned to, or an empty string. */
  readonly member: string;
  /** Why the offsets of the log could not be looked up, or undefined. */
  readonly error: MoldauError | undefined;
}

/** A consumer group and its lag. */
export interface GroupLag extends GroupDescription {
  /** Every partition that has a committed offset or is assigned to a member. For a queue, use {@link Admin.describeQueue}. */
  readonly partitions: readonly PartitionLag[];
}

/** The options of {@link Admin.deleteGroups}, {@link Admin.deleteQueue} and {@link Admin.deleteQueueOffsets}. */
export interface DeleteGroupOptions extends CallOptions {
  /** Deletes even if failed records of a queue still wait for their dead letters, which are then never written. */
  readonly discardDeadLetters?: boolean | undefined;
}
