import { type ErrorCode, Errors } from '@moldau/core';
import type { Caller } from '../../runtime/coordinator-shard.ts';
import type { GroupCalls, GroupDecision, GroupEffect } from '../group-calls.ts';
import { responseEffect } from '../respond.ts';
import type { GroupValue } from './classic-group.ts';
import { NO_BYTES } from './classic-member.ts';

type JoinReply = GroupCalls['joinGroup']['response'];

/** Builds a JoinGroup response. Only the leader receives the member list, which it needs for the assignment. */
export function joinReply(
  { generation, protocolType, protocol, leader, members }: GroupValue,
  memberId: string,
): JoinReply {
  return {
    errorCode: Errors.NONE,
    generationId: generation,
    protocolType,
    protocolName: protocol ?? '',
    leader: leader ?? '',
    memberId,
    members:
      memberId === leader
        ? members.map(({ memberId, groupInstanceId, subscription }) => ({
            memberId,
            groupInstanceId,
            metadata: subscription,
          }))
        : [],
  };
}

export function rejectJoin(caller: Caller, errorCode: ErrorCode, memberId: string): GroupEffect {
  return responseEffect(caller, { errorCode, protocolName: '', leader: '', memberId, members: [] }, [errorCode]);
}

export function rejectSync(caller: Caller, errorCode: ErrorCode): GroupEffect {
  return responseEffect(caller, { errorCode, assignment: NO_BYTES }, [errorCode]);
}

export function only(effect: GroupEffect): GroupDecision {
  return { records: [], whenCommitted: [effect] };
}
