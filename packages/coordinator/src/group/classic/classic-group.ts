import { type ErrorCode, Errors, type Instant, type Timestamp } from '@moldau/core';
import { type GroupRecord, groupRecords, readSubscription } from '@moldau/kafka-protocol';
import { Alarms } from '../../runtime/alarms.ts';
import type { Group, OffsetClient } from '../group.ts';
import { subscribedTopics } from '../subscribed-topics.ts';
import { type ClassicMember, memberFrom, metadataFor, NEVER, renewSession, sessionEnd } from './classic-member.ts';
import { ClassicMembers } from './classic-members.ts';
import type { JoinRound } from './join-round.ts';

export type GroupValue = NonNullable<GroupRecord<'GroupMetadata'>['value']>;

/** In place of a time: the assignments are still to come. */
export const UNSETTLED = -1 as Timestamp;

const UNSTORED: Omit<GroupValue, 'members'> = {
  protocolType: '',
  generation: 0,
  protocol: null,
  leader: null,
  currentStateTimestamp: UNSETTLED,
};

/** Members that agree on one generation at a time, and leave it to one of them to share out the work. */
export class ClassicGroup implements Group {
  readonly id: string;
  readonly type = 'classic';
  /** As of the last record, but for those that came and went in the round that is on. */
  members: ClassicMembers = new ClassicMembers();
  /** Ids given to clients that have not yet joined with them, each with its end. */
  readonly promisedIds = new Alarms();
  /** While it lasts, the group prepares a rebalance. */
  round: JoinRound | undefined;
  /** Members that owe a sync by then are gone. */
  #syncEnds = NEVER;
  /** Takes the place of a static member as soon as the record says so. */
  arriving: ClassicMember | undefined;
  #stored = UNSTORED;
  /** What its consumers subscribe to: null where that cannot be read, undefined until it is asked for. */
  #topics: ReadonlySet<string> | null | undefined;

  constructor(id: string) {
    this.id = id;
  }

  /** Nothing would be lost with it. */
  get isUnused(): boolean {
    return this.#stored === UNSTORED && !this.hasMembers && this.promisedIds.size === 0 && this.round === undefined;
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

  /** The assignment is not that of its members: it comes from the time when they were not alone. */
  get isLeaderless(): boolean {
    return this.hasMembers && this.leader === null && this.round === undefined;
  }

  get protocolType(): string {
    return this.round?.protocolType ?? this.#stored.protocolType;
  }

  get hasMembers(): boolean {
    return this.members.size > 0;
  }

  get state(): 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' {
    if (!this.hasMembers) return 'Empty';
    if (this.round !== undefined) return 'PreparingRebalance';
    return this.#stored.currentStateTimestamp === UNSETTLED && this.#isUnassigned() ? 'CompletingRebalance' : 'Stable';
  }

  get emptySince(): Timestamp | undefined {
    const { currentStateTimestamp } = this.#stored;
    return this.hasMembers || currentStateTimestamp === UNSETTLED ? undefined : (currentStateTimestamp as Timestamp);
  }

  get keepsOffsets(): boolean {
    return this.hasMembers && (this.state !== 'Stable' || this.protocolType !== 'consumer');
  }

  /** Where the topics of a consumer are not known, it may be any. */
  subscribesTo(topicName: string): boolean {
    if (!this.hasMembers || this.protocolType !== 'consumer') return false;
    if (this.round !== undefined) return true;
    if (this.#topics === undefined) this.#topics = topicsOf(this.value().members);
    return this.#topics?.has(topicName) ?? true;
  }

  /** Whether a request may speak for the member that it names. */
  checkMember(memberId: string, instanceId: string | null): ErrorCode {
    const member = this.members.get(memberId);
    if (instanceId === null) return member === undefined ? Errors.UNKNOWN_MEMBER_ID : Errors.NONE;
    const holder = member?.groupInstanceId === instanceId ? member : this.holderOf(instanceId);
    if (holder === undefined) return Errors.UNKNOWN_MEMBER_ID;
    return holder.memberId === memberId ? Errors.NONE : Errors.FENCED_INSTANCE_ID;
  }

  holderOf(instanceId: string): ClassicMember | undefined {
    return this.members.withInstanceId(instanceId);
  }

  /** A commit with a generation of a group that rebalances counts: it tells what was done before. */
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

  /** The group as a record says it, with what is to change. */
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
      if (isNewGeneration) member.owesSync = member.hasJoined;
      else if (member.memberId === this.leader) member.owesSync = false;
    const known = (id: string) => (this.arriving?.memberId === id ? this.arriving : this.members.get(id));
    this.members = new ClassicMembers(
      members.map((member) => memberFrom(member, header.protocol, known(member.memberId))),
    );
    this.arriving = undefined;
    this.#stored = header;
    this.round = undefined;
    this.#topics = undefined;
  }

  /** When something is to be done although no request comes. */
  nextDeadline(now: Instant): Instant {
    if (this.isLeaderless) return now;
    let next = this.#groupDeadline();
    for (const member of this.members.values()) {
      next = Math.min(next, sessionEnd(member, now)) as Instant;
      if (this.#owesSync(member)) next = Math.min(next, this.#syncEnds) as Instant;
    }
    return next;
  }

  /** Those that a JoinGroup can bring forward unless it begins a round: the deadlines of the group and of the joining member. */
  deadlineAfterJoin(memberId: string, now: Instant): Instant {
    const member = this.members.get(memberId);
    return Math.min(this.#groupDeadline(), member === undefined ? NEVER : sessionEnd(member, now)) as Instant;
  }

  isRoundOver(now: Instant): boolean {
    return this.#roundEnds() <= now;
  }

  /** Members that were not heard in time. */
  silentMembers(now: Instant): ClassicMember[] {
    return [...this.members.values()].filter(
      (member) => sessionEnd(member, now) <= now || (this.#owesSync(member) && this.#syncEnds <= now),
    );
  }

  /** Members that are told a generation now have as long to ask for their assignments as they had to join. */
  awaitSyncs(now: Instant): void {
    this.#syncEnds = (now + this.members.longestRebalanceTimeoutMs) as Instant;
  }

  /** Whoever was alive for the former coordinator has a whole session to find this one. */
  lead(now: Instant): void {
    const owesSync = this.state === 'CompletingRebalance';
    for (const member of this.members.values()) {
      renewSession(member, now);
      member.owesSync = owesSync;
    }
    this.awaitSyncs(now);
  }

  #groupDeadline(): Instant {
    return Math.min(this.#roundEnds(), this.promisedIds.next ?? NEVER) as Instant;
  }

  #roundEnds(): Instant {
    return this.round?.ends(this.members, this.promisedIds.size > 0) ?? NEVER;
  }

  #owesSync({ owesSync }: ClassicMember): boolean {
    return owesSync && this.round === undefined;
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
