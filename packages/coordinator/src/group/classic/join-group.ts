import { Errors, type Instant } from '@moldau/core';
import { readSubscription } from '@moldau/kafka-protocol';
import type { Moment } from '../../runtime/coordinator-shard.ts';
import type { IdMap } from '../../runtime/id-map.ts';
import { answer } from '../answer.ts';
import type { GroupDecision, GroupInput } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { subscribedTopics } from '../subscribed-topics.ts';
import { chooseProtocol } from './choose-protocol.ts';
import { ClassicGroup } from './classic-group.ts';
import { type ClassicMember, metadataFor, NEW_MEMBER_MS, NO_BYTES, type Protocol } from './classic-member.ts';
import { newMemberId } from './member-id.ts';
import { removeMembers } from './prepare-rebalance.ts';
import { joinReply, only, refuseJoin } from './replies.ts';

type JoinInput = GroupInput<'joinGroup'>;

/** From here on a new member gets its id first, so that a lost answer leaves no member behind (KIP-394). */
const IDS_FIRST_SINCE = 4;
/** From here on a leader can be told to leave the assignment as it is. */
const SKIPS_SINCE = 9;

/** Members wait for the others, so the answer mostly comes with the end of the round. `accepted` receives the member id. */
export function joinGroup(
  input: JoinInput,
  groups: IdMap<ClassicGroup>,
  { configuration, random }: GroupPorts,
  { now }: Moment,
  accepted: (memberId: string) => void,
): GroupDecision {
  const { request, version, client, caller } = input;
  const { groupId, memberId, groupInstanceId: instanceId, sessionTimeoutMs } = request;
  const refuse = (error: Parameters<typeof refuseJoin>[1], id = memberId) => only(refuseJoin(caller, error, id));
  if (groupId === '') return refuse(Errors.INVALID_GROUP_ID);
  if (
    sessionTimeoutMs < configuration['group.min.session.timeout.ms'] ||
    sessionTimeoutMs > configuration['group.max.session.timeout.ms']
  )
    return refuse(Errors.INVALID_SESSION_TIMEOUT);
  const group = groups.get(groupId) ?? new ClassicGroup(groupId);
  if (group.isUnused && memberId !== '') return refuse(Errors.UNKNOWN_MEMBER_ID);
  const former = memberId === '' && instanceId !== null ? group.holderOf(instanceId) : group.members.get(memberId);
  if (isFull(group, former, configuration['group.max.size'])) return refuse(Errors.GROUP_MAX_SIZE_REACHED, '');
  if (!fitsIn(group, request, former)) return refuse(Errors.INCONSISTENT_GROUP_PROTOCOL);
  const isExpected = memberId === '' || (instanceId === null && group.promisedIds.has(memberId));
  const error = isExpected ? Errors.NONE : group.checkMember(memberId, instanceId);
  if (error !== Errors.NONE) return refuse(error);
  groups.set(groupId, group);
  const id = memberId || newMemberId(instanceId ?? client.clientId, random);
  accepted(id);
  if (memberId === '' && instanceId === null && version >= IDS_FIRST_SINCE) {
    group.promisedIds.ring(id, (now + sessionTimeoutMs) as Instant);
    return refuse(Errors.MEMBER_ID_REQUIRED, id);
  }
  const member = joining(input, id, former, now);
  if (former !== undefined) {
    const decision =
      former.memberId === id ? joinAgain(group, former, member) : replaceStatic(group, former, member, version);
    if (decision !== undefined) return decision;
  }
  const leaves = former === undefined || former.memberId === id ? [] : [former];
  const effects = removeMembers(group, leaves, Errors.FENCED_INSTANCE_ID, now);
  if (former?.memberId === id && former.joining !== undefined)
    effects.push(refuseJoin(former.joining, Errors.REBALANCE_IN_PROGRESS, id)); // the client has given up that request
  group.promisedIds.stop(id);
  group.members.set(id, member);
  group.round!.protocolType = request.protocolType;
  if (former === undefined) group.round!.gather((now + configuration['group.initial.rebalance.delay.ms']) as Instant);
  return { records: [], whenCommitted: effects };
}

/** In a round those count that have joined it: others may be gone. */
function isFull({ members, round }: ClassicGroup, former: ClassicMember | undefined, sizeMax: number): boolean {
  if (round === undefined) return former === undefined && members.size >= sizeMax;
  return !former?.hasJoined && members.joined >= sizeMax;
}

/** There has to be a protocol that all speak; what a member said before does not bind it. */
function fitsIn(
  { members, protocolType }: ClassicGroup,
  request: JoinInput['request'],
  former: ClassicMember | undefined,
): boolean {
  if (request.protocolType === '' || request.protocols.length === 0) return false;
  if (members.size === (former === undefined ? 0 : 1)) return true;
  return (
    request.protocolType === protocolType && request.protocols.some(({ name }) => members.allSupport(name, former))
  );
}

function joining(
  { request, client, caller }: JoinInput,
  memberId: string,
  former: ClassicMember | undefined,
  now: Instant,
): ClassicMember {
  const { groupInstanceId, sessionTimeoutMs: sessionTimeout, rebalanceTimeoutMs } = request;
  const isNew = former?.isNew ?? true;
  return {
    memberId,
    groupInstanceId,
    clientId: client.clientId,
    clientHost: client.host,
    rebalanceTimeout: rebalanceTimeoutMs < 0 ? sessionTimeout : rebalanceTimeoutMs,
    sessionTimeout,
    protocols: request.protocols.map(({ name, metadata }) => ({ name, metadata: Buffer.from(metadata) })),
    assignment: former?.assignment ?? NO_BYTES,
    sessionEnds: (now + (isNew ? NEW_MEMBER_MS : sessionTimeout)) as Instant,
    isNew,
    hasJoined: true,
    joining: caller,
    owesSync: false,
    syncing: undefined,
  };
}

/** A member without news may have missed an answer: it gets the one that holds. The leader comes because work has changed. */
function joinAgain(group: ClassicGroup, former: ClassicMember, member: ClassicMember): GroupDecision | undefined {
  if (group.round !== undefined || !saysTheSame(former.protocols, member.protocols)) return undefined;
  if (group.state === 'Stable' && group.leader === member.memberId) return undefined;
  former.sessionEnds = member.sessionEnds;
  return answer(member.joining!, joinReply(group.value(), member.memberId));
}

/**
 * A static member that comes back takes over what it had, so that a restart disturbs no other (KIP-345). Its new id is stored
 * before it hears of it.
 */
function replaceStatic(
  group: ClassicGroup,
  former: ClassicMember,
  member: ClassicMember,
  version: number,
): GroupDecision | undefined {
  if (group.state !== 'Stable') return undefined;
  const isLeader = group.leader === former.memberId;
  const members = Array.from(group.members.values(), (each) => (each === former ? member : each));
  const leader = isLeader ? member : group.members.get(group.leader ?? '');
  if (chooseProtocol(members, leader ?? member) !== group.protocol || !wantsTheSame(group, former, member))
    return undefined;
  group.arriving = member;
  const value = group.value({ leader: isLeader ? member.memberId : group.leader }, members);
  const reply = joinReply(value, member.memberId);
  // Older clients would share out the work again if they knew that they lead.
  const known = version >= SKIPS_SINCE ? { skipAssignment: isLeader } : { leader: group.leader ?? '', members: [] };
  return answer(member.joining!, { ...reply, ...known }, [], [group.record(value)]);
}

function saysTheSame(before: readonly Protocol[], now: readonly Protocol[]): boolean {
  if (before.length !== now.length) return false;
  return before.every(({ name, metadata }, i) => name === now[i]!.name && metadata.equals(now[i]!.metadata));
}

/** Other topics need another assignment. What else a consumer says differs after each restart. */
function wantsTheSame({ protocol, protocolType }: ClassicGroup, before: ClassicMember, now: ClassicMember): boolean {
  if (protocolType !== 'consumer') return true;
  const [former, wanted] = [before, now].map((member) =>
    subscribedTopics(readSubscription(metadataFor(member, protocol))),
  );
  return former!.symmetricDifference(wanted!).size === 0;
}
