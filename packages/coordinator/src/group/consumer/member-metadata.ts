import { isDeepStrictEqual } from 'node:util';
import type { GroupClient } from '../group-calls.ts';
import { type HeartbeatRequest, JOIN_EPOCH } from './check-heartbeat.ts';
import type { MemberMetadata } from './group-state.ts';

const NOTHING: MemberMetadata = {
  instanceId: null,
  rackId: null,
  clientId: '',
  clientHost: '',
  subscribedTopicNames: [],
  subscribedTopicRegex: null,
  rebalanceTimeoutMs: -1,
  serverAssignor: null,
  classicMemberMetadata: null,
  reconnectsPromptly: false,
};

/**
 * Merges a heartbeat into the member's metadata. Null fields are unchanged, except on a join, which starts from
 * scratch.
 */
export function metadataAfter(
  previous: MemberMetadata | undefined,
  request: HeartbeatRequest,
  { clientId, host, reconnectsPromptly = false }: GroupClient,
): MemberMetadata {
  const before = request.memberEpoch === JOIN_EPOCH ? NOTHING : (previous ?? NOTHING);
  const { subscribedTopicNames: names, subscribedTopicRegex: pattern, rebalanceTimeoutMs } = request;
  return {
    instanceId: request.instanceId ?? before.instanceId,
    rackId: request.rackId ?? before.rackId,
    clientId,
    clientHost: host,
    subscribedTopicNames: names === null ? before.subscribedTopicNames : [...new Set(names)].sort(),
    subscribedTopicRegex: pattern === null ? before.subscribedTopicRegex : pattern || null,
    rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? before.rebalanceTimeoutMs : rebalanceTimeoutMs,
    serverAssignor: request.serverAssignor ?? before.serverAssignor,
    classicMemberMetadata: null,
    // This flag shortens the wait for the member after a coordinator failover. A static member never has it, because it
    // is promised a whole session timeout. Once cleared, the flag stays false until the member rejoins.
    reconnectsPromptly:
      reconnectsPromptly &&
      (request.memberEpoch === JOIN_EPOCH ? request.instanceId === null : before.reconnectsPromptly),
  };
}

/** Whether the member is new or has changed its subscription or assignor, so that a new target assignment is needed. */
export function needsNewAssignment(before: MemberMetadata | undefined, after: MemberMetadata): boolean {
  const assignmentInputs = (metadata: MemberMetadata) => {
    const { subscribedTopicNames, subscribedTopicRegex, serverAssignor } = metadata;
    return [subscribedTopicNames, subscribedTopicRegex, serverAssignor];
  };
  return before === undefined || !isDeepStrictEqual(assignmentInputs(before), assignmentInputs(after));
}
