import type { Instant } from '@moldau/core';
import type { GroupRecord, RequestOf } from '@moldau/kafka-protocol';
import type { Caller } from '../../runtime/coordinator-shard.ts';

/** A way to share out the work, and what the member says to whoever does it in this way. */
export type Protocol = RequestOf<'joinGroup'>['protocols'][number];
export type StoredMember = NonNullable<GroupRecord<'GroupMetadata'>['value']>['members'][number];

/** A member of a classic group. What it waits for and how long it may be silent is in no record. */
export interface ClassicMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeout: number;
  readonly sessionTimeout: number;
  /** The one it likes best first. After a failover only the one in use is known. */
  readonly protocols: readonly Protocol[];
  readonly assignment: Buffer;
  /** Undefined until somebody looks: its session begins then. */
  sessionEnds: Instant | undefined;
  /** It has never been told a generation, so it sends no heartbeats yet. */
  readonly isNew: boolean;
  /** In the round that is on. */
  readonly hasJoined: boolean;
  /** Waits for the round to end. */
  joining: Caller | undefined;
  /** It was told the generation, and has not yet asked for its assignment. */
  owesSync: boolean;
  /** Waits for its assignment. */
  syncing: Caller | undefined;
}

export const NO_BYTES = Buffer.alloc(0);
/** A client that gives up its first join leaves nothing but a name, so even a member that waits has an end. */
export const NEW_MEMBER_MS = 300_000;
export const NEVER = Number.POSITIVE_INFINITY as Instant;

export function renewSession(member: ClassicMember, now: Instant): void {
  member.sessionEnds = (now + member.sessionTimeout) as Instant;
}

/** None while the coordinator is the one to speak next. */
export function sessionEnd(member: ClassicMember, now: Instant): Instant {
  if (member.sessionEnds === undefined) renewSession(member, now);
  const waits = member.joining !== undefined || member.syncing !== undefined;
  return waits && !member.isNew ? NEVER : member.sessionEnds!;
}

export function metadataFor({ protocols }: ClassicMember, protocol: string | null): Buffer {
  return protocols.find(({ name }) => name === protocol)?.metadata ?? NO_BYTES;
}

/** What a record says, with what was known of the member before. */
export function memberFrom(
  { subscription, assignment, ...identity }: StoredMember,
  protocol: string | null,
  known: ClassicMember | undefined,
): ClassicMember {
  const isCurrent = known !== undefined && metadataFor(known, protocol).equals(subscription);
  return {
    ...identity,
    // The record's bytes are a view on what was read.
    protocols: isCurrent ? known.protocols : [{ name: protocol ?? '', metadata: Buffer.from(subscription) }],
    assignment: Buffer.from(assignment),
    sessionEnds: known?.sessionEnds,
    isNew: false,
    hasJoined: false,
    joining: undefined,
    owesSync: known?.owesSync ?? false,
    syncing: undefined,
  };
}
