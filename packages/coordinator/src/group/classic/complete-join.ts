import type { Moment } from '../../runtime/coordinator-shard.ts';
import type { GroupDecision, GroupEffect } from '../group-calls.ts';
import { NOTHING, responseEffect } from '../respond.ts';
import { chooseProtocol } from './choose-protocol.ts';
import { type ClassicGroup, UNSETTLED } from './classic-group.ts';
import { NO_BYTES, renewSession } from './classic-member.ts';
import { joinReply } from './replies.ts';

/** Starts the next generation, once all members have joined or the rebalance timeout has expired. */
export function completeJoin(group: ClassicGroup, { now, wall }: Moment): GroupDecision {
  const { protocolType, generation } = group;
  // A static member that has not joined stays until its session expires.
  for (const { memberId, hasJoined, groupInstanceId } of group.members.values())
    if (!hasJoined && groupInstanceId === null) group.members.delete(memberId);
  const next = { protocolType, generation: generation + 1, protocol: null, leader: null };
  if (!group.hasMembers) {
    const record = group.record(group.value({ ...next, currentStateTimestamp: wall }));
    return { records: [record], whenCommitted: [] };
  }
  const members = [...group.members.values()];
  const joined = members.filter(({ hasJoined }) => hasJoined);
  const leader = joined.find(({ memberId }) => memberId === group.leader) ?? joined[0];
  if (leader === undefined) {
    group.joinPhase?.restart(now);
    return NOTHING;
  }
  const protocol = chooseProtocol(members, leader);
  const unassigned = members.map((member) => ({ ...member, assignment: NO_BYTES }));
  const change = { ...next, protocol, leader: leader.memberId, currentStateTimestamp: UNSETTLED };
  const value = group.value(change, unassigned);
  group.awaitSyncs(now);
  const effects: GroupEffect[] = [];
  for (const member of joined) {
    renewSession(member, now);
    if (member.joining !== undefined) effects.push(responseEffect(member.joining, joinReply(value, member.memberId)));
  }
  return { records: [group.record(value)], whenCommitted: effects };
}
