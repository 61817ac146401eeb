import { Errors, type Instant, instantAfter, unpooledCopy } from '@moldau/core';
import { readSubscription } from '@moldau/kafka-protocol';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import type { IdMap } from '../../runtime/id-map.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { proven, respond, responseEffect } from '../respond.ts';
import { subscribedTopics } from '../subscribed-topics.ts';
import { chooseProtocol } from './choose-protocol.ts';
import { ClassicGroup } from './classic-group.ts';
import { type ClassicMember, metadataFor, NEW_MEMBER_MS, NO_BYTES, type Protocol } from './classic-member.ts';
import { newMemberId } from './member-id.ts';
import { removeMembers } from './prepare-rebalance.ts';
import { joinReply, only, rejectJoin } from './replies.ts';

type JoinInput = GroupInput<'joinGroup'>;

/**
 * From this version on, a new member first receives its id, so that a lost response leaves no member behind (KIP-394).
 */
const MEMBER_ID_REQUIRED_SINCE = 4;
/** From this version on, the response can instruct the leader to skip the assignment. */
const SKIP_ASSIGNMENT_SINCE = 9;

/** Handles JoinGroup. The response is usually sent when the join phase ends. `accepted` receives the member id. */
export function joinGroup(
  input: JoinInput,
  groups: IdMap<ClassicGroup>,
  { configuration, random }: GroupPorts,
  { now }: Moment,
  accepted: (memberId: string) => void,
): GroupDecision {
  const { request, version, client, caller } = input;
  const { groupId, memberId, groupInstanceId: instanceId, sessionTimeoutMs } = request;
  const reject = (error: Parameters<typeof rejectJoin>[1], id = memberId) => only(rejectJoin(caller, error, id));
  if (groupId === '') return reject(Errors.INVALID_GROUP_ID);
  if (
    sessionTimeoutMs < configuration['group.min.session.timeout.ms'] ||
    sessionTimeoutMs > configuration['group.max.session.timeout.ms']
  )
    return reject(Errors.INVALID_SESSION_TIMEOUT);
  const group = groups.get(groupId) ?? new ClassicGroup(groupId);
  if (group.isUnused && memberId !== '') return reject(Errors.UNKNOWN_MEMBER_ID);
  const previous =
    memberId === '' && instanceId !== null ? group.staticMember(instanceId) : group.members.get(memberId);
  if (isFull(group, previous, configuration['group.max.size'])) return reject(Errors.GROUP_MAX_SIZE_REACHED, '');
  if (!hasCommonProtocol(group, request, previous)) return reject(Errors.INCONSISTENT_GROUP_PROTOCOL);
  const isExpected = memberId === '' || (instanceId === null && group.pendingMemberIds.has(memberId));
  const error = isExpected ? Errors.NONE : group.checkMember(memberId, instanceId);
  if (error !== Errors.NONE) return reject(error);
  groups.set(groupId, group);
  const id = memberId || newMemberId(instanceId ?? client.clientId, random);
  accepted(id);
  if (memberId === '' && instanceId === null && version >= MEMBER_ID_REQUIRED_SINCE) {
    group.pendingMemberIds.schedule(id, instantAfter(now, sessionTimeoutMs));
    return reject(Errors.MEMBER_ID_REQUIRED, id);
  }
  const member = joining(input, id, previous, now);
  if (previous !== undefined) {
    const decision =
      previous.memberId === id
        ? rejoinUnchanged(group, previous, member)
        : replaceStatic(group, previous, member, version);
    if (decision !== undefined) return decision;
  }
  const leaves = previous === undefined || previous.memberId === id ? [] : [previous];
  const effects = removeMembers(group, leaves, Errors.FENCED_INSTANCE_ID, now);
  if (previous?.memberId === id && previous.joining !== undefined)
    // The new JoinGroup replaces the member's earlier one, which the client has abandoned.
    effects.push(rejectJoin(previous.joining, Errors.REBALANCE_IN_PROGRESS, id));
  group.pendingMemberIds.cancel(id);
  group.members.set(id, member);
  group.joinPhase!.protocolType = request.protocolType;
  if (previous === undefined)
    group.joinPhase!.extendInitialDelay(instantAfter(now, configuration['group.initial.rebalance.delay.ms']));
  return { records: [], whenCommitted: effects };
}

/** During a rebalance only the members that have joined count, because the others may be gone. */
function isFull({ members, joinPhase }: ClassicGroup, previous: ClassicMember | undefined, sizeMax: number): boolean {
  if (joinPhase === undefined) return previous === undefined && members.size >= sizeMax;
  return !previous?.hasJoined && members.joined >= sizeMax;
}

/** The member must share a protocol with all other members. Its own earlier protocols are ignored. */
function hasCommonProtocol(
  { members, protocolType }: ClassicGroup,
  request: JoinInput['request'],
  previous: ClassicMember | undefined,
): boolean {
  if (request.protocolType === '' || request.protocols.length === 0) return false;
  if (members.size === (previous === undefined ? 0 : 1)) return true;
  return (
    request.protocolType === protocolType && request.protocols.some(({ name }) => members.allSupport(name, previous))
  );
}

function joining(
  { request, client, caller }: JoinInput,
  memberId: string,
  previous: ClassicMember | undefined,
  now: Instant,
): ClassicMember {
  const { groupInstanceId, sessionTimeoutMs: sessionTimeout, rebalanceTimeoutMs } = request;
  const isNew = previous?.isNew ?? true;
  return {
    memberId,
    groupInstanceId,
    clientId: client.clientId,
    clientHost: client.host,
    rebalanceTimeout: rebalanceTimeoutMs < 0 ? sessionTimeout : rebalanceTimeoutMs,
    sessionTimeout,
    protocols: request.protocols.map(({ name, metadata }) => ({ name, metadata: unpooledCopy(metadata) })),
    assignment: previous?.assignment ?? NO_BYTES,
    sessionDeadline: instantAfter(now, isNew ? NEW_MEMBER_MS : sessionTimeout),
    isNew,
    hasJoined: true,
    joining: caller,
    isSyncPending: false,
    syncing: undefined,
  };
}

/**
 * A member that rejoins with unchanged protocols may have lost its response, so it gets the current generation again.
 * Returns undefined if a rebalance is needed, as when the leader of a stable group rejoins to recompute the assignment.
 */
function rejoinUnchanged(
  group: ClassicGroup,
  previous: ClassicMember,
  member: ClassicMember,
): GroupDecision | undefined {
  if (group.joinPhase !== undefined || !hasSameProtocols(previous.protocols, member.protocols)) return undefined;
  if (group.state === 'Stable' && group.leader === member.memberId) return undefined;
  previous.sessionDeadline = member.sessionDeadline;
  return only(proven(responseEffect(member.joining!, joinReply(group.value(), member.memberId))));
}

/**
 * A restarted static member takes over its previous assignment without a rebalance (KIP-345). Its new member id is
 * committed before the response is sent.
 */
function replaceStatic(
  group: ClassicGroup,
  previous: ClassicMember,
  member: ClassicMember,
  version: number,
): GroupDecision | undefined {
  if (group.state !== 'Stable') return undefined;
  const isLeader = group.leader === previous.memberId;
  const members = Array.from(group.members.values(), (each) => (each === previous ? member : each));
  const leader = isLeader ? member : group.members.get(group.leader ?? '');
  if (chooseProtocol(members, leader ?? member) !== group.protocol || !hasSameTopics(group, previous, member))
    return undefined;
  group.arriving = member;
  const value = group.value({ leader: isLeader ? member.memberId : group.leader }, members);
  const reply = joinReply(value, member.memberId);
  // Older clients would recompute the assignment if they learned that they are the leader.
  const known =
    version >= SKIP_ASSIGNMENT_SINCE ? { skipAssignment: isLeader } : { leader: group.leader ?? '', members: [] };
  return respond(member.joining!, { ...reply, ...known }, [], [group.record(value)]);
}

function hasSameProtocols(before: readonly Protocol[], now: readonly Protocol[]): boolean {
  if (before.length !== now.length) return false;
  return before.every(({ name, metadata }, i) => name === now[i]!.name && metadata.equals(now[i]!.metadata));
}

/** Compares only the subscribed topics, because the rest of a consumer's metadata changes with each restart. */
function hasSameTopics({ protocol, protocolType }: ClassicGroup, before: ClassicMember, now: ClassicMember): boolean {
  if (protocolType !== 'consumer') return true;
  const [previous, wanted] = [before, now].map((member) =>
    subscribedTopics(readSubscription(metadataFor(member, protocol))),
  );
  return previous!.symmetricDifference(wanted!).size === 0;
}
