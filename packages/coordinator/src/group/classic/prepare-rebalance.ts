import { Errors, type Instant } from '@moldau/core';
import type { GroupEffect } from '../group-calls.ts';
import type { ClassicGroup } from './classic-group.ts';
import type { ClassicMember } from './classic-member.ts';
import { JoinPhase } from './join-phase.ts';
import { rejectJoin, rejectSync } from './replies.ts';

/** Starts a rebalance unless one is in progress. Pending SyncGroup requests get REBALANCE_IN_PROGRESS. */
export function prepareRebalance(group: ClassicGroup, now: Instant): GroupEffect[] {
  if (group.joinPhase !== undefined) return [];
  const effects: GroupEffect[] = [];
  for (const member of group.members.values()) {
    if (member.syncing !== undefined) effects.push(rejectSync(member.syncing, Errors.REBALANCE_IN_PROGRESS));
    member.syncing = undefined;
  }
  group.joinPhase = new JoinPhase(group.protocolType, now, group.hasMembers ? undefined : now);
  return effects;
}

/** Removes members that left, timed out or were replaced, and starts a rebalance. */
export function removeMembers(
  group: ClassicGroup,
  members: Iterable<ClassicMember>,
  error: typeof Errors.UNKNOWN_MEMBER_ID | typeof Errors.FENCED_INSTANCE_ID,
  now: Instant,
): GroupEffect[] {
  const effects = prepareRebalance(group, now);
  for (const { memberId, joining } of members) {
    if (joining !== undefined) effects.push(rejectJoin(joining, error, memberId));
    group.members.delete(memberId);
  }
  return effects;
}
