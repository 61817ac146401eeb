import { Errors, type Instant } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { Alarms } from '../../runtime/alarms.ts';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import { IdMap } from '../../runtime/id-map.ts';
import { NOTHING } from '../answer.ts';
import type { GroupProtocol } from '../group.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { ClassicGroup } from './classic-group.ts';
import { NEVER, renewSession } from './classic-member.ts';
import { completeJoin } from './complete-join.ts';
import { heartbeat } from './heartbeat.ts';
import { type IssuedMemberId, IssuedMemberIds } from './issued-member-ids.ts';
import { joinGroup } from './join-group.ts';
import { leaveGroup } from './leave-group.ts';
import { prepareRebalance, removeMembers } from './prepare-rebalance.ts';
import { syncGroup } from './sync-group.ts';

export type ClassicCallName = 'joinGroup' | 'syncGroup' | 'heartbeat' | 'leaveGroup';

/** The groups whose members share out the work among themselves. */
export class ClassicGroups implements GroupProtocol<ClassicCallName> {
  readonly #ports: GroupPorts;
  readonly #groups = new IdMap<ClassicGroup>();
  readonly #alarms = new Alarms();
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
    this.#settle(groupId, at.now);
    return decision;
  }

  /** Scans the members only when the request begins a round or changes the stored group. */
  #join(input: GroupInput<'joinGroup'>, at: Moment): GroupDecision {
    const { groupId } = input.request;
    const round = this.#groups.get(groupId)?.round;
    let memberId: string | undefined;
    const decision = joinGroup(input, this.#groups, this.#ports, at, (id) => {
      memberId = id;
    });
    if (memberId === undefined) return decision;
    const group = this.#groups.get(groupId)!;
    if (group.round !== round || decision.records.length > 0) this.#settle(groupId, at.now);
    else this.#schedule(groupId, group.deadlineAfterJoin(memberId, at.now), at.now);
    if (group.promisedIds.has(memberId))
      for (const displaced of this.#issuedIds.add({ groupId, memberId })) this.#withdraw(displaced, at.now);
    return decision;
  }

  #withdraw({ groupId, memberId }: IssuedMemberId, now: Instant): void {
    const group = this.#groups.get(groupId);
    if (!group?.promisedIds.stop(memberId)) return;
    if (group.promisedIds.size === 0) this.#settle(groupId, now);
  }

  /** A member that commits is alive. */
  heard(groupId: string, memberId: string, { now }: Moment): void {
    const member = this.#groups.get(groupId)?.members.get(memberId);
    if (member !== undefined) renewSession(member, now);
  }

  /** One group at a time. Its alarm rings on until there is nothing left to do for it. */
  tick(at: Moment): GroupDecision {
    for (let id = this.#alarms.ringing(at.now); id !== undefined; id = this.#alarms.ringing(at.now)) {
      const group = this.#groups.get(id);
      const decision = group === undefined ? NOTHING : lookAfter(group, at);
      if (decision !== NOTHING) return decision;
      this.#alarms.stop(id);
      this.#settle(id, (at.now + 1) as Instant);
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
    if (group.isLeaderless) this.#alarms.ring(group.id, 0 as Instant);
  }

  lead({ now }: Moment): void {
    for (const group of this.#groups.values()) {
      group.lead(now);
      this.#settle(group.id, now);
    }
  }

  imageChanged(): void {}

  nextDeadline(): Instant | undefined {
    return this.#alarms.next;
  }

  /** Until the next request, or until its time comes. */
  #settle(groupId: string, earliest: Instant): void {
    const group = this.#groups.get(groupId);
    if (group === undefined) return;
    if (!group.isUnused) return this.#schedule(groupId, group.nextDeadline(earliest), earliest);
    this.#groups.delete(groupId);
    this.#alarms.stop(groupId);
  }

  #schedule(groupId: string, deadline: Instant, earliest: Instant): void {
    if (deadline !== NEVER) this.#alarms.ring(groupId, Math.max(deadline, earliest) as Instant);
  }
}

/** What time alone brings. */
function lookAfter(group: ClassicGroup, at: Moment): GroupDecision {
  if (group.isLeaderless) return { records: [], whenCommitted: prepareRebalance(group, at.now) };
  const { promisedIds } = group;
  for (let id = promisedIds.ringing(at.now); id !== undefined; id = promisedIds.ringing(at.now)) promisedIds.stop(id);
  const silent = group.silentMembers(at.now);
  if (silent.length === 0) return group.isRoundOver(at.now) ? completeJoin(group, at) : NOTHING;
  const effects = removeMembers(group, silent, Errors.UNKNOWN_MEMBER_ID, at.now);
  const members = silent.map(({ memberId }) => memberId);
  const report = { level: 'info', message: 'members were silent for too long and left their group' } as const;
  return {
    records: [],
    whenCommitted: [...effects, { type: 'report', ...report, fields: { group: group.id, members } }],
  };
}
