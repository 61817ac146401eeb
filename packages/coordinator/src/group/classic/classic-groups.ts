import { Errors, type Instant, instantAfter, NEVER } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { DeadlineQueue } from '../../runtime/deadline-queue.ts';
import { IdMap } from '../../runtime/id-map.ts';
import type { GroupProtocol } from '../group.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { NOTHING } from '../respond.ts';
import { ClassicGroup } from './classic-group.ts';
import { renewSession } from './classic-member.ts';
import { completeJoin } from './complete-join.ts';
import { heartbeat } from './heartbeat.ts';
import { type IssuedMemberId, IssuedMemberIds } from './issued-member-ids.ts';
import { joinGroup } from './join-group.ts';
import { leaveGroup } from './leave-group.ts';
import { prepareRebalance, removeMembers } from './prepare-rebalance.ts';
import { syncGroup } from './sync-group.ts';

export type ClassicCallName = 'joinGroup' | 'syncGroup' | 'heartbeat' | 'leaveGroup';

/** The classic-protocol groups of one shard, that is, of one partition of `__consumer_offsets`. */
export class ClassicGroups implements GroupProtocol<ClassicCallName> {
  readonly #ports: GroupPorts;
  readonly #groups = new IdMap<ClassicGroup>();
  readonly #deadlineQueue = new DeadlineQueue();
  readonly #issuedIds = new IssuedMemberIds();

  constructor(ports: GroupPorts) {
    this.#ports = ports;
  }

  get(groupId: string): ClassicGroup | undefined {
    return this.#groups.get(groupId);
  }

  groups(): Iterable<ClassicGroup> {
    return this.#groups.values();
  }

  decide(input: GroupInput<ClassicCallName>, at: Moment): GroupDecision {
    const { groupId } = input.request;
    if (input.type === 'heartbeat') return heartbeat(input, this.#groups.get(groupId), at);
    if (input.type === 'joinGroup') return this.#join(input, at);
    const group = this.#groups.get(groupId);
    const decision = input.type === 'syncGroup' ? syncGroup(input, group, at) : leaveGroup(input, group, at);
    this.#reschedule(groupId, at.now);
    return decision;
  }

  /**
   * Handles JoinGroup and schedules the group's next deadline. Finding that deadline scans all members only if the
   * request starts a rebalance or writes a record.
   */
  #join(input: GroupInput<'joinGroup'>, at: Moment): GroupDecision {
    const { groupId } = input.request;
    const joinPhase = this.#groups.get(groupId)?.joinPhase;
    let memberId: string | undefined;
    const decision = joinGroup(input, this.#groups, this.#ports, at, (id) => {
      memberId = id;
    });
    if (memberId === undefined) return decision;
    const group = this.#groups.get(groupId)!;
    if (group.joinPhase !== joinPhase || decision.records.length > 0) this.#reschedule(groupId, at.now);
    else this.#schedule(groupId, group.deadlineAfterJoin(memberId, at.now), at.now);
    if (group.pendingMemberIds.has(memberId))
      for (const displaced of this.#issuedIds.add({ groupId, memberId })) this.#expirePendingId(displaced, at.now);
    return decision;
  }

  #expirePendingId({ groupId, memberId }: IssuedMemberId, now: Instant): void {
    const group = this.#groups.get(groupId);
    if (!group?.pendingMemberIds.cancel(memberId)) return;
    if (group.pendingMemberIds.size === 0) this.#reschedule(groupId, now);
  }

  /** Renews the session of a member that has committed offsets. */
  renewSession(groupId: string, memberId: string, { now }: Moment): void {
    const member = this.#groups.get(groupId)?.members.get(memberId);
    if (member !== undefined) renewSession(member, now);
  }

  /**
   * Handles the expired deadlines of one group per call. The group stays first in the queue until it has no work left.
   */
  tick(at: Moment): GroupDecision {
    for (let id = this.#deadlineQueue.nextDue(at.now); id !== undefined; id = this.#deadlineQueue.nextDue(at.now)) {
      const group = this.#groups.get(id);
      const decision = group === undefined ? NOTHING : handleDeadlines(group, at);
      if (decision !== NOTHING) return decision;
      this.#deadlineQueue.cancel(id);
      this.#reschedule(id, instantAfter(at.now, 1));
    }
    return NOTHING;
  }

  replay({ type, key, value }: GroupRecord): void {
    if (type !== 'GroupMetadata') return;
    if (value === null) {
      this.#groups.delete(key.group);
      return;
    }
    const group = this.#groups.get(key.group) ?? new ClassicGroup(key.group);
    this.#groups.set(key.group, group);
    group.replay(value);
    if (group.isLeaderless) this.#deadlineQueue.schedule(group.id, 0 as Instant);
  }

  lead({ now }: Moment): void {
    for (const group of this.#groups.values()) {
      group.lead(now);
      this.#reschedule(group.id, now);
    }
  }

  imageChanged(): void {}

  nextDeadline(): Instant | undefined {
    return this.#deadlineQueue.next;
  }

  /** Schedules the group's next deadline, or drops the group if it is unused. */
  #reschedule(groupId: string, earliest: Instant): void {
    const group = this.#groups.get(groupId);
    if (group === undefined) return;
    if (!group.isUnused) return this.#schedule(groupId, group.nextDeadline(earliest), earliest);
    this.#groups.delete(groupId);
    this.#deadlineQueue.cancel(groupId);
  }

  #schedule(groupId: string, deadline: Instant, earliest: Instant): void {
    if (deadline !== NEVER) this.#deadlineQueue.schedule(groupId, Math.max(deadline, earliest) as Instant);
  }
}

/** Expires pending member ids and sessions, and completes the join phase when it is over. */
function handleDeadlines(group: ClassicGroup, at: Moment): GroupDecision {
  if (group.isLeaderless) return { records: [], whenCommitted: prepareRebalance(group, at.now) };
  const { pendingMemberIds } = group;
  for (let id = pendingMemberIds.nextDue(at.now); id !== undefined; id = pendingMemberIds.nextDue(at.now))
    pendingMemberIds.cancel(id);
  const expired = group.expiredMembers(at.now);
  if (expired.length === 0) return group.isJoinPhaseOver(at.now) ? completeJoin(group, at) : NOTHING;
  const effects = removeMembers(group, expired, Errors.UNKNOWN_MEMBER_ID, at.now);
  const members = expired.map(({ memberId }) => memberId);
  const report = {
    level: 'info',
    message: 'removed group members that missed their session or SyncGroup deadline',
  } as const;
  return {
    records: [],
    whenCommitted: [...effects, { type: 'report', ...report, fields: { group: group.id, members } }],
  };
}
