import { type ErrorCode, Errors } from '@moldau/core';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import { respond, responseEffect } from '../respond.ts';
import type { ClassicGroup } from './classic-group.ts';
import type { ClassicMember } from './classic-member.ts';
import { removeMembers } from './prepare-rebalance.ts';

type Leaving = GroupInput<'leaveGroup'>['request']['members'][number];

/** Handles LeaveGroup. Members leave by member id; an administrator may remove a static member by instance id alone. */
export function leaveGroup(
  { request, caller }: GroupInput<'leaveGroup'>,
  group: ClassicGroup | undefined,
  { now }: Moment,
): GroupDecision {
  if (request.groupId === '') return respond(caller, { errorCode: Errors.INVALID_GROUP_ID, members: [] });
  if (group === undefined) {
    const members = request.members.map(({ memberId, groupInstanceId }) => {
      return { memberId, groupInstanceId, errorCode: Errors.UNKNOWN_MEMBER_ID };
    });
    return respond(caller, { errorCode: Errors.NONE, members }, [Errors.UNKNOWN_MEMBER_ID]);
  }
  const gone = new Set<ClassicMember>();
  const members = request.members.map((leaving) => {
    const { memberId, groupInstanceId } = leaving;
    const member = memberId === '' ? group.staticMember(groupInstanceId ?? '') : group.members.get(memberId);
    const hasLeft = member !== undefined && gone.has(member);
    const isPending = group.pendingMemberIds.cancel(memberId);
    const errorCode = hasLeft ? Errors.UNKNOWN_MEMBER_ID : isPending ? Errors.NONE : checkLeaving(group, leaving);
    if (errorCode === Errors.NONE && member !== undefined) gone.add(member);
    return { memberId, groupInstanceId, errorCode };
  });
  const effects = gone.size === 0 ? [] : removeMembers(group, gone, Errors.UNKNOWN_MEMBER_ID, now);
  const reply = responseEffect(
    caller,
    { errorCode: Errors.NONE, members },
    members.map(({ errorCode }) => errorCode),
  );
  return { records: [], whenCommitted: [...effects, reply] };
}

function checkLeaving(group: ClassicGroup, { memberId, groupInstanceId }: Leaving): ErrorCode {
  if (memberId !== '' || groupInstanceId === null) return group.checkMember(memberId, groupInstanceId);
  return group.staticMember(groupInstanceId) === undefined ? Errors.UNKNOWN_MEMBER_ID : Errors.NONE;
}
