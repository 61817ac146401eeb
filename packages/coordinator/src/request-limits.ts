import { type ErrorCode, Errors } from '@moldau/core';
import { JOIN_EPOCH } from './group/consumer/check-heartbeat.ts';
import type { GroupCallName, GroupCalls, GroupInput } from './group/group-calls.ts';

/** The limit for a group id, transactional id or client id: the longest string that fits Kafka's keys and headers. */
const ID_BYTES_MAX = 32_767;
/**
 * The limit for a member id, instance id, rack id, protocol type or name, or subscribed topic. These are used as Map
 * keys, and much longer strings would collide, because V8 hashes those by length alone.
 */
export const NAME_BYTES_MAX = 4_096;
const SUBSCRIBED_TOPICS_MAX = 100_000;
const PROTOCOLS_MAX = 100;
/** The limit for all protocols of one member together. */
const PROTOCOL_METADATA_BYTES_MAX = 16 * 1024 * 1024;

export interface ExceededLimit {
  readonly errorCode: ErrorCode;
  /** States the limit and the actual value. */
  readonly errorMessage: string;
}

type GroupRequest = {
  readonly [Name in GroupCallName]: Omit<GroupInput<Name>, 'caller' | 'version'>;
}[Exclude<GroupCallName, 'listGroups'>];

export function checkGroupId(groupId: string): ExceededLimit | undefined {
  return checkBytes('group id', groupId, ID_BYTES_MAX, Errors.INVALID_GROUP_ID);
}

export function checkTransactionalId(transactionalId: string): ExceededLimit | undefined {
  return checkBytes('transactional id', transactionalId, ID_BYTES_MAX);
}

/** Member ids and instance ids are checked only when a member joins, so a stored member with a longer id can still leave. */
export function checkGroupRequest({ type, request, client }: GroupRequest): ExceededLimit | undefined {
  const exceeded = checkGroupId(request.groupId);
  if (exceeded === undefined && type === 'shareGroupHeartbeat')
    return checkBytes('client id', client.clientId, ID_BYTES_MAX) ?? checkSubscription(request);
  if (exceeded !== undefined || (type !== 'joinGroup' && type !== 'consumerGroupHeartbeat')) return exceeded;
  return (
    checkBytes('client id', client.clientId, ID_BYTES_MAX) ??
    (type === 'joinGroup' ? checkJoin(request) : checkHeartbeat(request))
  );
}

function checkJoin(request: GroupCalls['joinGroup']['request']): ExceededLimit | undefined {
  const { memberId, groupInstanceId, protocolType, protocols } = request;
  const metadataBytes = protocols.reduce((sum, { metadata }) => sum + metadata.length, 0);
  const protocolNames = protocols.map(({ name }) => name);
  return (
    // UNKNOWN_MEMBER_ID makes the client request a new member id.
    checkBytes('member id', memberId, NAME_BYTES_MAX, Errors.UNKNOWN_MEMBER_ID) ??
    checkNames('instance id', [groupInstanceId]) ??
    checkNames('protocol type', [protocolType]) ??
    checkCount('the number of protocols', protocols.length, PROTOCOLS_MAX) ??
    checkNames('protocol name', protocolNames) ??
    checkCount('the size of the protocol metadata in bytes', metadataBytes, PROTOCOL_METADATA_BYTES_MAX)
  );
}

function checkHeartbeat(request: GroupCalls['consumerGroupHeartbeat']['request']): ExceededLimit | undefined {
  const { memberId, memberEpoch, instanceId } = request;
  if (memberEpoch < JOIN_EPOCH) return undefined;
  const joins = memberEpoch === JOIN_EPOCH;
  return (
    (joins ? (checkNames('member id', [memberId]) ?? checkNames('instance id', [instanceId])) : undefined) ??
    checkSubscription(request)
  );
}

function checkSubscription({
  rackId,
  subscribedTopicNames,
}: Pick<GroupCalls['shareGroupHeartbeat']['request'], 'rackId' | 'subscribedTopicNames'>): ExceededLimit | undefined {
  const topics = subscribedTopicNames ?? [];
  return (
    checkNames('rack id', [rackId]) ??
    checkCount('the number of subscribed topics', topics.length, SUBSCRIBED_TOPICS_MAX) ??
    checkNames('subscribed topic name', topics)
  );
}

function checkNames(what: string, names: readonly (string | null)[]): ExceededLimit | undefined {
  for (const name of names) {
    const exceeded = checkBytes(what, name ?? '', NAME_BYTES_MAX);
    if (exceeded !== undefined) return exceeded;
  }
  return undefined;
}

function checkBytes(
  what: string,
  text: string,
  max: number,
  errorCode: ErrorCode = Errors.INVALID_REQUEST,
): ExceededLimit | undefined {
  const bytes = Buffer.byteLength(text);
  if (bytes <= max) return undefined;
  return { errorCode, errorMessage: `the ${what} has ${format(bytes)} bytes, and the limit is ${format(max)}` };
}

function checkCount(what: string, count: number, max: number): ExceededLimit | undefined {
  if (count <= max) return undefined;
  const errorMessage = `${what} is ${format(count)}, and the limit is ${format(max)}`;
  return { errorCode: Errors.INVALID_REQUEST, errorMessage };
}

function format(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}
