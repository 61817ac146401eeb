import { type ErrorCode, Errors } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { type GroupState, STATIC_LEAVE_EPOCH } from './group-state.ts';
import { includesAll, type Partitions } from './partitions.ts';

export type HeartbeatRequest = RequestOf<'consumerGroupHeartbeat'>;

export interface HeartbeatError {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string;
}

export const JOIN_EPOCH = 0;
export const LEAVE_EPOCH = -1;

/** From this version on, clients generate their own member ids. */
const OWN_IDS_SINCE = 1;

export function heartbeatError(errorCode: ErrorCode, errorMessage: string): HeartbeatError {
  return { errorCode, errorMessage };
}

/** Validates the request without looking at the group. */
export function checkRequest(
  request: HeartbeatRequest,
  version: number,
  assignors: readonly string[],
): HeartbeatError | undefined {
  const { groupId, memberId, memberEpoch, instanceId, rackId, serverAssignor } = request;
  const joins = memberEpoch === JOIN_EPOCH;
  const named = [
    ['group id', groupId],
    ['instance id', instanceId],
    ['rack id', rackId],
    ['member id', joins && version < OWN_IDS_SINCE ? null : memberId],
  ] as const;
  const invalid = (message: string) => heartbeatError(Errors.INVALID_REQUEST, message);
  for (const [what, value] of named) if (value?.trim() === '') return invalid(`The ${what} in the heartbeat is empty.`);
  if (memberEpoch < STATIC_LEAVE_EPOCH) return invalid(`The member epoch ${memberEpoch} in the heartbeat is invalid.`);
  if (memberEpoch === STATIC_LEAVE_EPOCH && instanceId === null)
    return invalid('Only a static member can leave temporarily, with member epoch -2.');
  if (joins) {
    if (request.rebalanceTimeoutMs < 0) return invalid('A joining member must set a rebalance timeout.');
    if (request.subscribedTopicNames === null && request.subscribedTopicRegex === null)
      return invalid('A joining member must subscribe to topic names or a pattern.');
    if (request.topicPartitions?.length !== 0)
      return invalid('A joining member must send an empty list of owned partitions.');
  }
  if (serverAssignor === null || assignors.includes(serverAssignor)) return undefined;
  return heartbeatError(
    Errors.UNSUPPORTED_ASSIGNOR,
    `There is no assignor '${serverAssignor}'; group.consumer.assignors has ${assignors.join(', ')}.`,
  );
}

/** Validates the member id and instance id against the group's members and its size limit. */
export function checkIdentity(
  group: GroupState,
  request: HeartbeatRequest,
  membersMax: number,
): HeartbeatError | undefined {
  const { memberId, memberEpoch, instanceId } = request;
  const joins = memberEpoch === JOIN_EPOCH;
  const known = group.members.get(memberId);
  const holder = instanceId === null ? undefined : group.staticMembers.get(instanceId);
  if (joins && known === undefined && holder === undefined && group.members.size >= membersMax)
    return heartbeatError(
      Errors.GROUP_MAX_SIZE_REACHED,
      `The group has reached its limit of ${membersMax} members (group.consumer.max.size).`,
    );
  if (joins && holder !== undefined && holder !== memberId && !isReplaceable(group, holder))
    return heartbeatError(Errors.UNRELEASED_INSTANCE_ID, `Member ${holder} still has the instance id '${instanceId}'.`);
  if (!joins && instanceId !== null && holder === undefined)
    return heartbeatError(Errors.UNKNOWN_MEMBER_ID, `No member has the instance id '${instanceId}'.`);
  if (!joins && instanceId !== null && holder !== memberId)
    return heartbeatError(Errors.FENCED_INSTANCE_ID, `Member ${holder} took over the instance id '${instanceId}'.`);
  if (!joins && known === undefined)
    return heartbeatError(Errors.UNKNOWN_MEMBER_ID, `The group has no member ${memberId}.`);
  if (joins && known !== undefined && known.instanceId !== instanceId)
    return heartbeatError(Errors.INVALID_REQUEST, `Member ${memberId} joined with another instance id before.`);
  return undefined;
}

/**
 * Whether a new member may take over this static member's instance id. A consumer-protocol member must have left with
 * epoch -2 first. The classic protocol has no such signal, so a classic member can always be replaced.
 */
function isReplaceable({ assignments, members }: GroupState, memberId: string): boolean {
  return (
    assignments.get(memberId)?.epoch === STATIC_LEAVE_EPOCH || members.get(memberId)?.classicMemberMetadata !== null
  );
}

/**
 * Accepts the previous epoch from a member that lost the last response. A member that gets FENCED_MEMBER_EPOCH gives up
 * its partitions and rejoins.
 */
export function checkEpoch(
  group: GroupState,
  { memberId, memberEpoch }: HeartbeatRequest,
  owned: Partitions | undefined,
) {
  const member = group.assignments.get(memberId);
  if (memberEpoch <= JOIN_EPOCH || memberEpoch === member?.epoch) return undefined;
  const lostResponse =
    memberEpoch === member?.previousEpoch && owned !== undefined && includesAll(member.assigned, owned);
  if (lostResponse && memberEpoch < member.epoch) return undefined;
  return heartbeatError(
    Errors.FENCED_MEMBER_EPOCH,
    `The heartbeat has member epoch ${memberEpoch}, but the current one is ${member?.epoch ?? 0}.`,
  );
}
