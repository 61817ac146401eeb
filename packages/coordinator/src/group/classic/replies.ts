import { type ErrorCode, Errors } from '@moldau/core';
import type { Caller } from '../../runtime/coordinator-shard.ts';
import { answerTo } from '../answer.ts';
import type { GroupCalls, GroupDecision, GroupEffect } from '../group-calls.ts';
import type { GroupValue } from './classic-group.ts';
import { NO_BYTES } from './classic-member.ts';

type JoinReply = GroupCalls['joinGroup']['response'];

/** What a member learns of a generation. Its leader is told all members, to share out the work among them. */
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

export function refuseJoin(caller: Caller, errorCode: ErrorCode, memberId: string): GroupEffect {
  return answerTo(caller, { errorCode, protocolName: '', leader: '', memberId, members: [] }, [errorCode]);
}

export function refuseSync(caller: Caller, errorCode: ErrorCode): GroupEffect {
  return answerTo(caller, { errorCode, assignment: NO_BYTES }, [errorCode]);
}

export function only(effect: GroupEffect): GroupDecision {
  return { records: [], whenCommitted: [effect] };
}
