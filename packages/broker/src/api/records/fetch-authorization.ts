import { type ErrorCode, Errors, ZERO_UUID } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { type AuthorizationContext, authorizeTopic } from '@moldau/metadata';
import { AclResource, CLUSTER_NAME, type Denial, Operation } from '@moldau/security';
import type { RequestedTopic } from '../requested-topic.ts';
import type { FetchedPartition } from './requested-partitions.ts';

type Reader = Pick<RequestOf<'fetch'>, 'replicaId' | 'replicaState'>;
type ReadAuthorization = Pick<AuthorizationContext, 'judge' | 'image'>;

const { READ, CLUSTER_ACTION } = Operation;
const { TOPIC, CLUSTER } = AclResource;

/** Who says that it is a replica needs the right of one, whatever it may read. */
export function authorizeRead(
  reader: Reader,
  { name, topicId }: RequestedTopic,
  auth: ReadAuthorization,
): Denial | undefined {
  if (!isReplica(reader)) return authorizeTopic(auth, READ, name, topicId);
  const denial = auth.judge.demand(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME);
  return denial && { ...denial, errorCode: Errors.TOPIC_AUTHORIZATION_FAILED };
}

/** What `demandRead` would say, without a line in the audit log. */
export function mayRead(
  reader: Reader,
  { name, topicId }: RequestedTopic,
  { judge: authorizer, image }: ReadAuthorization,
): boolean {
  if (isReplica(reader)) return authorizer.rights.may(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME);
  const known = image.topics.get(topicId)?.name ?? (topicId === ZERO_UUID ? name : undefined);
  return known !== undefined && authorizer.rights.may(READ, TOPIC, known);
}

export function deniedRead(partitionIndex: number, errorCode: ErrorCode): FetchedPartition['response'] {
  const offsets = { highWatermark: -1, lastStableOffset: -1, logStartOffset: -1 };
  return { partitionIndex, errorCode, ...offsets, abortedTransactions: [], records: [] };
}

function isReplica({ replicaId, replicaState }: Reader): boolean {
  return replicaId >= 0 || replicaState.replicaId >= 0;
}
