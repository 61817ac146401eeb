import { type ErrorCode, Errors, type ProducerId } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import type { Moment } from '../runtime/coordinator-shard.ts';
import { commitEach, type GroupCheck } from './commit-offsets.ts';
import type { Group } from './group.ts';
import type { GroupDecision, GroupInput } from './group-calls.ts';
import type { GroupPorts } from './group-ports.ts';

/** The first TxnOffsetCommit version with topic ids. Its clients understand the errors of consumer groups. */
const IDS_SINCE = 6;
/** TxnOffsetCommit is handled as an OffsetCommit of one of these versions, depending on how it identifies topics. */
const PLAIN_VERSION = { withIds: 10, withNames: 9 };

/**
 * Handles TxnOffsetCommit. The offsets take effect when the producer's transaction commits. The broker has already
 * verified that the group's partition of `__consumer_offsets` is part of the transaction.
 */
export function commitInTransaction(
  { request, version, client, caller }: GroupInput<'txnOffsetCommit'>,
  group: Group | undefined,
  ports: GroupPorts,
  at: Moment,
): GroupDecision {
  const { producerId, producerEpoch, transactionalId: _, ...commit } = request;
  const plain = {
    request: { ...commit, retentionTimeMs: -1 },
    version: version >= IDS_SINCE ? PLAIN_VERSION.withIds : PLAIN_VERSION.withNames,
    client,
    caller,
  };
  const decision = commitEach(plain, checkGroup(request, version, group), ports, at);
  return { ...decision, producer: { producerId: producerId as ProducerId, producerEpoch } };
}

/** A producer may commit without its consumer's member id and epoch, and a rebalance does not block the commit. */
function checkGroup(request: RequestOf<'txnOffsetCommit'>, version: number, group: Group | undefined): GroupCheck {
  const { memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: epoch } = request;
  if (group?.type === 'share') return Errors.GROUP_ID_NOT_FOUND;
  if (epoch < 0 && memberId === '' && instanceId === null) return Errors.NONE;
  if (group === undefined) return epoch < 0 ? Errors.NONE : Errors.ILLEGAL_GENERATION;
  const groupCheck = group.checkCommit({ memberId, instanceId, epoch, version: PLAIN_VERSION.withNames });
  if (typeof groupCheck === 'number') return errorForVersion(groupCheck, version);
  return (topicId, partition) => errorForVersion(groupCheck(topicId, partition), version);
}

function errorForVersion(error: ErrorCode, version: number): ErrorCode {
  if (error === Errors.REBALANCE_IN_PROGRESS) return Errors.NONE;
  return error === Errors.STALE_MEMBER_EPOCH && version < IDS_SINCE ? Errors.ILLEGAL_GENERATION : error;
}
