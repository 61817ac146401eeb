import type { ErrorCode, Instant, Offset, Timestamp, TopicId } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import type { ImageDelta } from '@moldau/metadata';
import type { Moment } from '../runtime/coordinator-shard.ts';
import type { GroupCallName, GroupDecision, GroupInput } from './group-calls.ts';

/** The member identity in an offset commit or fetch. */
export interface OffsetClient {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** The generation (classic group) or member epoch (consumer group). It is negative if the client is not a member. */
  readonly epoch: number;
  readonly version: number;
}

/** The view of a group, of any protocol, that the offset and admin APIs use. */
export interface Group {
  readonly id: string;
  readonly type: 'classic' | 'consumer' | 'share';
  /** The state that ListGroups reports, such as Empty or Stable. */
  readonly state: string;
  readonly protocolType: string;
  readonly members: { readonly size: number };
  readonly hasMembers: boolean;
  /** When the last member left. It is undefined if the group has members or the time is unknown. */
  readonly emptySince: Timestamp | undefined;
  /** Whether a member subscribes to the topic, so that its offsets are in use. */
  subscribesTo(topicName: string): boolean;
  /** Whether no offset may expire now because the subscriptions are unknown, as during a rebalance. */
  readonly keepsOffsets: boolean;
  /** Validates the member of an offset commit. Returns one error code, or a function if it depends on the partition. */
  checkCommit(client: OffsetClient): ErrorCode | ((topicId: TopicId, partition: number) => ErrorCode);
  /** Validates the member of an offset fetch. It is absent if the protocol ignores the member id of a fetch. */
  checkFetch?(client: OffsetClient): ErrorCode;
  /** The tombstones for the group's own records, in the order in which they must be written. */
  tombstones(): GroupRecord[];
}

/** The groups of one protocol (classic, consumer or share) in one partition of `__consumer_offsets`. */
export interface GroupProtocol<Name extends GroupCallName> {
  get(groupId: string): Group | undefined;
  groups(): Iterable<Group>;
  decide(input: GroupInput<Name>, at: Moment): GroupDecision;
  /** Does the work that a deadline or a metadata change requires. It is called again as long as it returns records. */
  tick(at: Moment): GroupDecision;
  /** Ignores records of other protocols. */
  replay(record: GroupRecord, offset: Offset): void;
  lead(at: Moment): void;
  imageChanged(delta: ImageDelta): void;
  nextDeadline(): Instant | undefined;
}
