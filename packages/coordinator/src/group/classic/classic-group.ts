import { type ErrorCode, Errors, type Instant, instantAfter, NEVER, type Timestamp } from '@moldau/core';
import { type GroupRecord, groupRecords, readSubscription } from '@moldau/kafka-protocol';
import { DeadlineQueue } from '../../runtime/deadline-queue.ts';
import type { Group, OffsetClient } from '../group.ts';
import { subscribedTopics } from '../subscribed-topics.ts';
import { type ClassicMember, memberFrom, metadataFor, renewSession, sessionEnd } from './classic-member.ts';
import { ClassicMembers } from './classic-members.ts';
import type { JoinPhase } from './join-phase.ts';

export type GroupValue = NonNullable<GroupRecord<'GroupMetadata'>['value']>;

/** The `currentStateTimestamp` that is stored while a generation is still waiting for its assignment. */
export const UNSETTLED = -1 as Timestamp;

const UNSTORED: Omit<GroupValue, 'members'> = {
  protocolType: '',
  generation: 0,
  protocol: null,
  leader: null,
  currentStateTimestamp: UNSETTLED,
};

/**
 * A group of the classic protocol: the members join a generation together, and their leader computes the assignment.
 */
export class ClassicGroup implements Group {
  readonly id: string;
  readonly type = 'classic';
  /** The members in the last GroupMetadata record, plus the joins and leaves of the rebalance in progress. */
  members: ClassicMembers = new ClassicMembers();
  /** Member ids that were issued but not yet used to join (KIP-394), with their expiry. */
  readonly pendingMemberIds = new DeadlineQueue();
  /** The join phase in progress. It is set while the group is in PreparingRebalance. */
  joinPhase: JoinPhase | undefined;
  /** Members that have not sent SyncGroup by this time are removed. */
  #syncDeadline = NEVER;
  /** A restarted static member that replaces its predecessor when the next record is replayed. */
  arriving: ClassicMember | undefined;
  #stored = UNSTORED;
  /** The cached subscribed topics: null if a subscription cannot be parsed, undefined until first needed. */
  #topics: ReadonlySet<string> | null | undefined;

  constructor(id: string) {
    this.id = id;
  }

  /** Whether the group has no state at all, so that it can be dropped. */
  get isUnused(): boolean {
    return (
      this.#stored === UNSTORED && !this.hasMembers && this.pendingMemberIds.size === 0 && this.joinPhase === undefined
    );
  }

  get generation(): number {
    return this.#stored.generation;
  }

  get protocol(): string | null {
    return this.#stored.protocol;
  }

  get leader(): string | null {
    return this.#stored.leader;
  }

  /**
   * Whether the group must rebalance because it was downgraded from the consumer protocol with an unfinished
   * assignment.
   */
  get isLeaderless(): boolean {
    return this.hasMembers && this.leader === null && this.joinPhase === undefined;
  }

  get protocolType(): string {
    return this.joinPhase?.protocolType ?? this.#stored.protocolType;
  }

  get hasMembers(): boolean {
    return this.members.size > 0;
  }

  get state(): 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' {
    if (!this.hasMembers) return 'Empty';
    if (this.joinPhase !== undefined) return 'PreparingRebalance';
    return this.#stored.currentStateTimestamp === UNSETTLED && this.#isUnassigned() ? 'CompletingRebalance' : 'Stable';
  }

  get emptySince(): Timestamp | undefined {
    const { currentStateTimestamp } = this.#stored;
    return this.hasMembers || currentStateTimestamp === UNSETTLED ? undefined : (currentStateTimestamp as Timestamp);
  }

  get keepsOffsets(): boolean {
    return this.hasMembers && (this.state !== 'Stable' || this.protocolType !== 'consumer');
  }

  /** Returns true when the subscriptions are unknown, because they may include any topic. */
  subscribesTo(topicName: string): boolean {
    if (!this.hasMembers || this.protocolType !== 'consumer') return false;
    if (this.joinPhase !== undefined) return true;
    if (this.#topics === undefined) this.#topics = topicsOf(this.value().members);
    return this.#topics?.has(topicName) ?? true;
  }

  /** Validates the member id and instance id of a request. */
  checkMember(memberId: string, instanceId: string | null): ErrorCode {
    const member = this.members.get(memberId);
    if (instanceId === null) return member === undefined ? Errors.UNKNOWN_MEMBER_ID : Errors.NONE;
    const holder = member?.groupInstanceId === instanceId ? member : this.staticMember(instanceId);
    if (holder === undefined) return Errors.UNKNOWN_MEMBER_ID;
    return holder.memberId === memberId ? Errors.NONE : Errors.FENCED_INSTANCE_ID;
  }

  staticMember(instanceId: string): ClassicMember | undefined {
    return this.members.withInstanceId(instanceId);
  }

  /**
   * Validates the member of an offset commit. A commit of the current generation is accepted even in
   * PreparingRebalance, because members commit their progress before they rejoin.
   */
  checkCommit({ memberId, instanceId, epoch }: OffsetClient): ErrorCode {
    if (epoch < 0 && !this.hasMembers) return Errors.NONE;
    if (epoch < 0 && memberId === '' && instanceId === null) return Errors.UNKNOWN_MEMBER_ID;
    const error = this.checkMember(memberId, instanceId);
    if (error !== Errors.NONE) return error;
    const hasGeneration = this.members.get(memberId)?.isNew === false;
    if (epoch !== this.generation || !hasGeneration) return Errors.ILLEGAL_GENERATION;
    return this.state === 'CompletingRebalance' ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
  }

  tombstones(): GroupRecord[] {
    return [groupRecords.make('GroupMetadata', { group: this.id })];
  }

  /** Builds the value of a GroupMetadata record from the current state and `change`. */
  value(change: Partial<GroupValue> = {}, members: Iterable<ClassicMember> = this.members.values()): GroupValue {
    const header = { ...this.#stored, ...change };
    const stored = Array.from(members, (member) => {
      const { memberId, groupInstanceId, clientId, clientHost, rebalanceTimeout, sessionTimeout, assignment } = member;
      const identity = { memberId, groupInstanceId, clientId, clientHost, rebalanceTimeout, sessionTimeout };
      return { ...identity, subscription: metadataFor(member, header.protocol), assignment };
    });
    return { members: stored, ...header };
  }

  record(value: GroupValue): GroupRecord {
    return groupRecords.make('GroupMetadata', { group: this.id }, value);
  }

  replay({ members, ...header }: GroupValue): void {
    const isNewGeneration = header.generation !== this.generation;
    for (const member of this.members.values())
      if (isNewGeneration) member.isSyncPending = member.hasJoined;
      else if (member.memberId === this.leader) member.isSyncPending = false;
    const known = (id: string) => (this.arriving?.memberId === id ? this.arriving : this.members.get(id));
    this.members = new ClassicMembers(
      members.map((member) => memberFrom(member, header.protocol, known(member.memberId))),
    );
    this.arriving = undefined;
    this.#stored = header;
    this.joinPhase = undefined;
    this.#topics = undefined;
  }

  /** The earliest time at which a session, a pending member id, the join phase or the wait for SyncGroup expires. */
  nextDeadline(now: Instant): Instant {
    if (this.isLeaderless) return now;
    let next = this.#groupDeadline();
    for (const member of this.members.values()) {
      next = Math.min(next, sessionEnd(member, now)) as Instant;
      if (this.#owesSync(member)) next = Math.min(next, this.#syncDeadline) as Instant;
    }
    return next;
  }

  /**
   * A cheap substitute for `nextDeadline` after a JoinGroup that started no rebalance. Only the group's own deadlines
   * and the joining member's session can have changed, so the other members are not scanned.
   */
  deadlineAfterJoin(memberId: string, now: Instant): Instant {
    const member = this.members.get(memberId);
    return Math.min(this.#groupDeadline(), member === undefined ? NEVER : sessionEnd(member, now)) as Instant;
  }

  isJoinPhaseOver(now: Instant): boolean {
    return this.#joinPhaseDeadline() <= now;
  }

  /** The members whose session or SyncGroup deadline has expired. */
  expiredMembers(now: Instant): ClassicMember[] {
    return [...this.members.values()].filter(
      (member) => sessionEnd(member, now) <= now || (this.#owesSync(member) && this.#syncDeadline <= now),
    );
  }

  /** Gives the members of a new generation one rebalance timeout to send SyncGroup. */
  awaitSyncs(now: Instant): void {
    this.#syncDeadline = instantAfter(now, this.members.longestRebalanceTimeoutMs);
  }

  /** After a coordinator failover, every member gets a full session timeout to find the new coordinator. */
  lead(now: Instant): void {
    const isSyncPending = this.state === 'CompletingRebalance';
    for (const member of this.members.values()) {
      renewSession(member, now);
      member.isSyncPending = isSyncPending;
    }
    this.awaitSyncs(now);
  }

  #groupDeadline(): Instant {
    return Math.min(this.#joinPhaseDeadline(), this.pendingMemberIds.next ?? NEVER) as Instant;
  }

  #joinPhaseDeadline(): Instant {
    return this.joinPhase?.ends(this.members, this.pendingMemberIds.size > 0) ?? NEVER;
  }

  #owesSync({ isSyncPending }: ClassicMember): boolean {
    return isSyncPending && this.joinPhase === undefined;
  }

  #isUnassigned(): boolean {
    for (const { assignment } of this.members.values()) if (assignment.length > 0) return false;
    return true;
  }
}

function topicsOf(members: GroupValue['members']): ReadonlySet<string> | null {
  const topics = new Set<string>();
  for (const member of members) {
    const subscription = readSubscription(member.subscription);
    if (subscription === undefined) return null;
    for (const topic of subscribedTopics(subscription)) topics.add(topic);
  }
  return topics;
}
