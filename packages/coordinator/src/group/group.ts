import type { ErrorCode, Instant, Offset, Timestamp, TopicId } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import type { ImageDelta } from '@moldau/metadata';
import type { Moment } from '../runtime/coordinator-shard.ts';
import type { GroupCallName, GroupDecision, GroupInput } from './group-calls.ts';

/** Who commits or fetches offsets, as the request says it. */
export interface OffsetClient {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** Generation of a classic group, epoch of a member of a consumer group; below 0: no member. */
  readonly epoch: number;
  readonly version: number;
}

/** A group as offsets and administration see it, whatever protocol its members speak. */
export interface Group {
  readonly id: string;
  readonly type: 'classic' | 'consumer';
  /** As ListGroups tells it: Empty, Stable, … */
  readonly state: string;
  readonly protocolType: string;
  readonly members: { readonly size: number };
  readonly hasMembers: boolean;
  /** When it lost its last member; undefined while it has some, or where that is not known. */
  readonly emptySince: Timestamp | undefined;
  /** Its members consume from the topic, so offsets there are in use. */
  subscribesTo(topicName: string): boolean;
  /** Whether all offsets have to stay for now: during a rebalance subscriptions are not known. */
  readonly keepsOffsets: boolean;
  /** For the whole request, or for each partition where they differ. */
  checkCommit(client: OffsetClient): ErrorCode | ((topicId: TopicId, partition: number) => ErrorCode);
  /** Left out where any client may read the offsets, whatever member it calls itself. */
  checkFetch?(client: OffsetClient): ErrorCode;
  /** All that was stored of the group itself, in the order in which it has to go. */
  tombstones(): GroupRecord[];
}

/** The groups of one protocol in a shard. */
export interface GroupProtocol<Name extends GroupCallName> {
  get(groupId: string): Group | undefined;
  groups(): Iterable<Group>;
  decide(input: GroupInput<Name>, at: Moment): GroupDecision;
  /** What a deadline or a change of the image asks for; called again while it gives records. */
  tick(at: Moment): GroupDecision;
  /** Ignores records of other protocols. */
  replay(record: GroupRecord, offset: Offset): void;
  lead(at: Moment): void;
  imageChanged(delta: ImageDelta): void;
  nextDeadline(): Instant | undefined;
}
