import { Errors } from '@moldau/core';
import { only, rejectJoin } from '../classic/replies.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import { respond } from '../respond.ts';
import { notStored } from './copy-share-offsets.ts';

/**
 * Rejects the requests that would turn a share group into a group of another type, which happens to other groups when
 * they are empty. Returns undefined for all other requests.
 */
export function rejectOtherProtocol(input: GroupInput): GroupDecision | undefined {
  const errorCode = Errors.GROUP_ID_NOT_FOUND;
  switch (input.type) {
    case 'joinGroup':
      return only(rejectJoin(input.caller, Errors.INCONSISTENT_GROUP_PROTOCOL, input.request.memberId));
    case 'consumerGroupHeartbeat': {
      const errorMessage = `Group '${input.request.groupId}' is a share group, not a consumer group; use another group id, or delete that group.`;
      return respond(input.caller, {
        throttleTimeMs: 0,
        errorCode,
        errorMessage,
        memberEpoch: 0,
        heartbeatIntervalMs: 0,
      });
    }
    case 'offsetDelete':
      return respond(input.caller, { errorCode, topics: [] });
    case 'copyOffsets':
      return respond(input.caller, notStored(input));
    default:
      return undefined;
  }
}
