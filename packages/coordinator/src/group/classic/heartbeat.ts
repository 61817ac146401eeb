import { type ErrorCode, Errors } from '@moldau/core';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import { respond } from '../respond.ts';
import type { ClassicGroup } from './classic-group.ts';
import { renewSession } from './classic-member.ts';

export function heartbeat(
  { request, caller }: GroupInput<'heartbeat'>,
  group: ClassicGroup | undefined,
  { now }: Moment,
): GroupDecision {
  const errorCode = checkHeartbeat(request, group);
  const member = group?.members.get(request.memberId);
  if (member !== undefined && (errorCode === Errors.NONE || errorCode === Errors.REBALANCE_IN_PROGRESS))
    renewSession(member, now);
  return respond(caller, { errorCode }, [errorCode]);
}

function checkHeartbeat(
  { groupId, memberId, groupInstanceId, generationId }: GroupInput<'heartbeat'>['request'],
  group: ClassicGroup | undefined,
): ErrorCode {
  if (groupId === '') return Errors.INVALID_GROUP_ID;
  if (!group?.hasMembers) return Errors.UNKNOWN_MEMBER_ID;
  const error = group.checkMember(memberId, groupInstanceId);
  if (error !== Errors.NONE) return error;
  if (generationId !== group.generation) return Errors.ILLEGAL_GENERATION;
  return group.state === 'PreparingRebalance' ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
}
