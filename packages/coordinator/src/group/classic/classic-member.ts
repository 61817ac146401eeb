import { type Instant, instantAfter, NEVER, unpooledCopy } from '@moldau/core';
import type { GroupRecord, RequestOf } from '@moldau/kafka-protocol';
import type { Caller } from '../../runtime/coordinator-shard.ts';

/** A protocol that a member supports (for consumers, an assignor), with the member's metadata for it. */
export type Protocol = RequestOf<'joinGroup'>['protocols'][number];
export type StoredMember = NonNullable<GroupRecord<'GroupMetadata'>['value']>['members'][number];

/** A member of a classic group. Its pending requests and session deadline are not stored in the log. */
export interface ClassicMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeout: number;
  readonly sessionTimeout: number;
  /** In order of preference. After a coordinator failover only the selected protocol is known. */
  readonly protocols: readonly Protocol[];
  readonly assignment: Buffer;
  /** When the session expires. If undefined, the session starts when its deadline is first needed. */
  sessionDeadline: Instant | undefined;
  /** The member has not received a generation yet, so it sends no heartbeats. */
  readonly isNew: boolean;
  /** Whether the member has joined the rebalance in progress. */
  readonly hasJoined: boolean;
  /** The JoinGroup request that waits for the join phase to end. */
  joining: Caller | undefined;
  /** The member has received the generation but has not sent SyncGroup yet. */
  isSyncPending: boolean;
  /** The SyncGroup request that waits for the leader's assignment. */
  syncing: Caller | undefined;
}

export const NO_BYTES = Buffer.alloc(0);
/**
 * How long a new member may wait in its first JoinGroup. Without a limit, an abandoned join would leave a member
 * behind.
 */
export const NEW_MEMBER_MS = 300_000;

export function renewSession(member: ClassicMember, now: Instant): void {
  member.sessionDeadline = instantAfter(now, member.sessionTimeout);
}

/** An established member's session cannot expire while it waits for a JoinGroup or SyncGroup response. */
export function sessionEnd(member: ClassicMember, now: Instant): Instant {
  if (member.sessionDeadline === undefined) renewSession(member, now);
  const waits = member.joining !== undefined || member.syncing !== undefined;
  return waits && !member.isNew ? NEVER : member.sessionDeadline!;
}

export function metadataFor({ protocols }: ClassicMember, protocol: string | null): Buffer {
  return protocols.find(({ name }) => name === protocol)?.metadata ?? NO_BYTES;
}

/**
 * Builds a member from its record, keeping what only the in-memory member `known` has, such as its session deadline.
 */
export function memberFrom(
  { subscription, assignment, ...identity }: StoredMember,
  protocol: string | null,
  known: ClassicMember | undefined,
): ClassicMember {
  const isCurrent = known !== undefined && metadataFor(known, protocol).equals(subscription);
  return {
    ...identity,
    // Copy the bytes, because the record only holds a view of the read buffer.
    protocols: isCurrent ? known.protocols : [{ name: protocol ?? '', metadata: unpooledCopy(subscription) }],
    assignment: unpooledCopy(assignment),
    sessionDeadline: known?.sessionDeadline,
    isNew: false,
    hasJoined: false,
    joining: undefined,
    isSyncPending: known?.isSyncPending ?? false,
    syncing: undefined,
  };
}
