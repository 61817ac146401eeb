import { isDeepStrictEqual } from 'node:util';
import type { GroupClient } from '../group-calls.ts';
import { type HeartbeatRequest, JOINING } from './check-heartbeat.ts';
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

/** What holds for a member after its heartbeat. Null means unchanged, but whoever joins says everything. */
export function metadataAfter(
  former: MemberMetadata | undefined,
  request: HeartbeatRequest,
  { clientId, host, reconnectsPromptly = false }: GroupClient,
): MemberMetadata {
  const before = request.memberEpoch === JOINING ? NOTHING : (former ?? NOTHING);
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
    // A static member keeps its partitions for a whole session. A member that was once slow stays so until it joins again.
    reconnectsPromptly:
      reconnectsPromptly && (request.memberEpoch === JOINING ? request.instanceId === null : before.reconnectsPromptly),
  };
}

/** Whether the partitions have to be shared out anew. */
export function asksForOthers(before: MemberMetadata | undefined, after: MemberMetadata): boolean {
  const wishes = (metadata: MemberMetadata) => {
    const { subscribedTopicNames, subscribedTopicRegex, serverAssignor } = metadata;
    return [subscribedTopicNames, subscribedTopicRegex, serverAssignor];
  };
  return before === undefined || !isDeepStrictEqual(wishes(before), wishes(after));
}
