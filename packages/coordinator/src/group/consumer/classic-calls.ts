import { type ErrorCode, Errors } from '@moldau/core';
import { commonProtocols } from '../classic/choose-protocol.ts';
import type { ClassicCallName } from '../classic/classic-groups.ts';
import { newMemberId } from '../classic/member-id.ts';
import { only, rejectJoin, rejectSync } from '../classic/replies.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { proven, respond, responseEffect } from '../respond.ts';
import { assignmentBytes, CONSUMER, metadataOfClassic, ownedByClassic } from './classic-member.ts';
import { type GroupState, storedMemberId } from './group-state.ts';
import { removeMembers } from './leave.ts';
import { each, includes, NO_PARTITIONS } from './partitions.ts';
import { MemberState } from './reconcile.ts';
import { type StepContext, updateMember } from './update-member.ts';

/** From this version on, a new member first receives its id (KIP-394). */
const MEMBER_ID_REQUIRED_SINCE = 4;

export interface ClassicContext extends StepContext {
  readonly ports: GroupPorts;
}

/**
 * Serves classic-protocol members of a consumer group. Their generation is the member epoch. Members do not wait for
 * each other: one that must revoke partitions, or can take new ones, gets REBALANCE_IN_PROGRESS and rejoins.
 */
export function handleClassicRequest(input: GroupInput<ClassicCallName>, context: ClassicContext): GroupDecision {
  switch (input.type) {
    case 'joinGroup':
      return joinGroup(input, context);
    case 'syncGroup':
      return syncGroup(input, context);
    case 'heartbeat': {
      const errorCode =
        checkGeneration(context.group, input.request) || checkRebalance(context.group, input.request.memberId);
      return respond(input.caller, { errorCode }, [errorCode]);
    }
    case 'leaveGroup':
      return leaveGroup(input, context);
  }
}

function joinGroup(input: GroupInput<'joinGroup'>, context: ClassicContext): GroupDecision {
  const { request, client, caller, version } = input;
  const { group, ports, image } = context;
  const { groupInstanceId: instanceId, sessionTimeoutMs: sessionTimeout, rebalanceTimeoutMs, protocols } = request;
  const reject = (error: ErrorCode, memberId = request.memberId) => only(rejectJoin(caller, error, memberId));
  const rebalanceTimeout = rebalanceTimeoutMs < 0 ? sessionTimeout : rebalanceTimeoutMs;
  const identity = { groupInstanceId: instanceId, clientId: client.clientId, clientHost: client.host };
  const metadata = metadataOfClassic({ ...identity, rebalanceTimeout, sessionTimeout, protocols });
  const error = checkJoin(request, context);
  if (error !== Errors.NONE) return reject(error);
  if (metadata === undefined) return reject(Errors.INCONSISTENT_GROUP_PROTOCOL);
  const memberId = request.memberId || newMemberId(instanceId ?? client.clientId, ports.random);
  if (request.memberId === '' && instanceId === null && version >= MEMBER_ID_REQUIRED_SINCE)
    return reject(Errors.MEMBER_ID_REQUIRED, memberId);
  const owned = ownedByClassic(metadata, image);
  const previousId = storedMemberId(group, memberId, instanceId);
  const report = { memberId, previousId, metadata, patterns: group.patterns, owned, knows: 'its state' } as const;
  const { records, after } = updateMember(report, context);
  const reply = { errorCode: Errors.NONE, generationId: after.epoch, protocolType: CONSUMER, memberId, members: [] };
  const effect = responseEffect(caller, { ...reply, protocolName: protocols[0]!.name, leader: '' });
  return { records, whenCommitted: [proven(effect)] };
}

function checkJoin(request: GroupInput<'joinGroup'>['request'], { group, ports }: ClassicContext): ErrorCode {
  const { memberId, groupInstanceId: instanceId, sessionTimeoutMs, protocolType, protocols } = request;
  const { configuration } = ports;
  if (
    sessionTimeoutMs < configuration['group.min.session.timeout.ms'] ||
    sessionTimeoutMs > configuration['group.max.session.timeout.ms']
  )
    return Errors.INVALID_SESSION_TIMEOUT;
  const isKnown = group.members.has(storedMemberId(group, memberId, instanceId));
  if (!isKnown && group.members.size >= configuration['group.consumer.max.size']) return Errors.GROUP_MAX_SIZE_REACHED;
  if (configuration['group.consumer.migration.policy'] === 'disabled') return Errors.INCONSISTENT_GROUP_PROTOCOL;
  const others = [...group.members].flatMap(([id, { classicMemberMetadata }]) =>
    classicMemberMetadata === null || id === memberId ? [] : { protocols: classicMemberMetadata.supportedProtocols },
  );
  if (protocolType !== CONSUMER || commonProtocols([request, ...others]).size === 0 || protocols.length === 0)
    return Errors.INCONSISTENT_GROUP_PROTOCOL;
  // A dynamic member may use an id that the group issued before it changed its protocol.
  return memberId === '' || instanceId === null ? Errors.NONE : group.checkMember(memberId, instanceId);
}

function syncGroup({ request, caller }: GroupInput<'syncGroup'>, { group, image }: ClassicContext): GroupDecision {
  const { memberId, protocolType, protocolName } = request;
  const metadata = group.members.get(memberId);
  const names = metadata?.classicMemberMetadata?.supportedProtocols.map(({ name }) => name) ?? [];
  const isForeign = (protocolType ?? CONSUMER) !== CONSUMER || (protocolName !== null && !names.includes(protocolName));
  const error =
    checkGeneration(group, request) ||
    (isForeign ? Errors.INCONSISTENT_GROUP_PROTOCOL : Errors.NONE) ||
    (hasNewTarget(group, memberId) ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE);
  if (error !== Errors.NONE || metadata === undefined) return only(rejectSync(caller, error));
  const assignment = assignmentBytes(group.assignments.get(memberId)?.assigned ?? NO_PARTITIONS, metadata, image);
  const reply = { errorCode: Errors.NONE, protocolType: CONSUMER, protocolName: protocolName ?? names[0]!, assignment };
  return only(proven(responseEffect(caller, reply)));
}

function leaveGroup({ request, caller }: GroupInput<'leaveGroup'>, { group, at }: ClassicContext): GroupDecision {
  const gone = new Set<string>();
  const members = request.members.map(({ memberId, groupInstanceId }) => {
    // An administrator may remove a static member by instance id alone.
    const id = memberId || (group.staticMembers.get(groupInstanceId ?? '') ?? '');
    const errorCode = group.checkMember(id, groupInstanceId);
    if (errorCode === Errors.NONE) gone.add(id);
    return { memberId, groupInstanceId, errorCode };
  });
  const records = gone.size === 0 ? [] : removeMembers(group, gone, at);
  return respond(
    caller,
    { errorCode: Errors.NONE, members },
    members.map(({ errorCode }) => errorCode),
    records,
  );
}

interface MemberIdentity {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly generationId: number;
}

function checkGeneration(group: GroupState, { memberId, groupInstanceId, generationId }: MemberIdentity): ErrorCode {
  const error = group.checkMember(memberId, groupInstanceId);
  if (error !== Errors.NONE) return error;
  if (!group.members.get(memberId)?.classicMemberMetadata) return Errors.UNKNOWN_MEMBER_ID;
  return generationId === group.assignments.get(memberId)?.epoch ? Errors.NONE : Errors.ILLEGAL_GENERATION;
}

/**
 * Whether the target assignment is newer than the member's epoch. It is false for a member that is still revoking
 * partitions, because that must finish before its epoch can advance.
 */
function hasNewTarget({ assignments, assignmentEpoch }: GroupState, memberId: string): boolean {
  const member = assignments.get(memberId);
  return member?.state !== MemberState.UNREVOKED_PARTITIONS && (member?.epoch ?? 0) < assignmentEpoch;
}

/** Returns REBALANCE_IN_PROGRESS if rejoining would bring the member closer to its target assignment. */
function checkRebalance(group: GroupState, memberId: string): ErrorCode {
  const { state, assigned = NO_PARTITIONS } = group.assignments.get(memberId) ?? {};
  const target = state === MemberState.UNRELEASED_PARTITIONS ? group.targets.get(memberId) : undefined;
  const isFree = [...each(target ?? NO_PARTITIONS)].some(
    ([topicId, partition]) =>
      !includes(assigned, topicId, partition) && group.owners.isFreeFor(memberId, topicId, partition),
  );
  const shouldRejoin = isFree || state === MemberState.UNREVOKED_PARTITIONS || hasNewTarget(group, memberId);
  return shouldRejoin ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
}
