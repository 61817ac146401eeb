import { type ErrorCode, Errors, ZERO_UUID } from '@moldau/core';
import type { RequestOf } from '@moldau/kafka-protocol';
import { type AuthorizationContext, authorizeTopic } from '@moldau/metadata';
import { AclResource, CLUSTER_NAME, type Denial, Operation } from '@moldau/security';
import type { RequestedTopic } from '../requested-topic.ts';
import type { FetchedPartition } from './requested-partitions.ts';

type Reader = Pick<RequestOf<'fetch'>, 'replicaId' | 'replicaState'>;
type ReadAuthorization = Pick<AuthorizationContext, 'authorizer' | 'image'>;

const { READ, CLUSTER_ACTION } = Operation;
const { TOPIC, CLUSTER } = AclResource;

/** A fetch with a replica id needs ClusterAction on the cluster. Any other fetch needs Read on the topic. */
export function authorizeRead(
  reader: Reader,
  { name, topicId }: RequestedTopic,
  auth: ReadAuthorization,
): Denial | undefined {
  if (!isReplica(reader)) return authorizeTopic(auth, READ, name, topicId);
  const denial = auth.authorizer.authorize(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME);
  return denial && { ...denial, errorCode: Errors.TOPIC_AUTHORIZATION_FAILED };
}

/** Makes the same decision as `authorizeRead`, without writing to the audit log. */
export function mayRead(
  reader: Reader,
  { name, topicId }: RequestedTopic,
  { authorizer, image }: ReadAuthorization,
): boolean {
  if (isReplica(reader)) return authorizer.permissions.may(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME);
  const known = image.topics.get(topicId)?.name ?? (topicId === ZERO_UUID ? name : undefined);
  return known !== undefined && authorizer.permissions.may(READ, TOPIC, known);
}

export function deniedRead(partitionIndex: number, errorCode: ErrorCode): FetchedPartition['response'] {
  const offsets = { highWatermark: -1, lastStableOffset: -1, logStartOffset: -1 };
  return { partitionIndex, errorCode, ...offsets, abortedTransactions: [], records: [] };
}

function isReplica({ replicaId, replicaState }: Reader): boolean {
  return replicaId >= 0 || replicaState.replicaId >= 0;
}
