import { type ErrorCode, Errors } from '@moldau/core';
import type { ApiName, RequestOf } from '@moldau/kafka-protocol';
import {
  type AccessRule,
  type AccessRules,
  type AuthorizationContext,
  authorizeTopic,
  filteringResponse,
  inOrder,
  mayDescribe,
  onCluster,
  open,
  perItem,
  perRequest,
  respondWith,
  unlessOnCluster,
} from '@moldau/metadata';
import { AclResource, CLUSTER_NAME, type Denial, Operation } from '@moldau/security';
import { authorizeGroupRead, deniedOffsets, unreadableTopic } from '../groups/group-rules.ts';
import { partitionError } from './add-partitions-to-txn.ts';

const { WRITE, ALTER, DESCRIBE, CLUSTER_ACTION, IDEMPOTENT_WRITE } = Operation;
const { TOPIC, CLUSTER, TRANSACTIONAL_ID } = AclResource;

type Transactional = { readonly transactionalId: string };

/** All partitions are added or none: if one is denied, the other valid ones get OPERATION_NOT_ATTEMPTED. */
const addPartitionsToTxn: AccessRule<'addPartitionsToTxn'> = (request, auth) => {
  const topics = request.v3AndBelowTopics;
  const idDenial = authorizeTransactionWrite({ transactionalId: request.v3AndBelowTransactionalId }, auth);
  const denials = topics.map(({ name }) => idDenial ?? authorizeTopic(auth, WRITE, name));
  if (idDenial === undefined && denials.every((denial) => denial === undefined)) return undefined;
  const resultsByTopicV3AndBelow = topics.map(({ name, partitions }, i) => {
    const errorOf = (partition: number): ErrorCode =>
      denials[i]?.errorCode ?? (partitionError(auth, name, partition) || Errors.OPERATION_NOT_ATTEMPTED);
    const resultsByPartition = partitions.map((index) => ({
      partitionIndex: index,
      partitionErrorCode: errorOf(index),
    }));
    return { name, resultsByPartition };
  });
  return respondWith('addPartitionsToTxn', { resultsByTopicV3AndBelow });
};

const writeTxnMarkers = perRequest('writeTxnMarkers', onCluster(ALTER), ({ errorCode }, { markers }) => ({
  markers: markers.map(({ producerId, topics }) => ({
    producerId,
    topics: topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, errorCode })),
    })),
  })),
}));

const describeTransactions = filteringResponse<'describeTransactions'>(
  perItem('describeTransactions', 'transactionalIds', 'transactionStates', (transactionalId, { authorizer }) => {
    const denial = authorizer.authorize(DESCRIBE, TRANSACTIONAL_ID, transactionalId);
    const empty = { transactionState: '', transactionTimeoutMs: 0, transactionStartTimeMs: 0, topics: [] };
    return denial && { transactionalId, ...denial, producerId: 0, producerEpoch: 0, ...empty };
  }),
  (response, auth) => ({
    ...response,
    transactionStates: response.transactionStates.map((state) => ({
      ...state,
      topics: state.topics.filter(({ topic }) => mayDescribe(auth, topic)),
    })),
  }),
);

export const transactionRules = {
  initProducerId: perRequest('initProducerId', authorizeProducerId, (denial) => ({ ...denial, producerEpoch: -1 })),
  addPartitionsToTxn,
  addOffsetsToTxn: perRequest('addOffsetsToTxn', authorizeOffsetsWrite),
  endTxn: perRequest('endTxn', authorizeTransactionWrite),
  txnOffsetCommit: inOrder<'txnOffsetCommit'>(
    perRequest('txnOffsetCommit', authorizeOffsetsWrite, deniedOffsets),
    perItem('txnOffsetCommit', 'topics', 'topics', unreadableTopic),
  ),
  writeTxnMarkers: unlessOnCluster(CLUSTER_ACTION, writeTxnMarkers),
  describeTransactions,
  listTransactions: filteringResponse<'listTransactions'>(open, (response, { authorizer }) => ({
    ...response,
    transactionStates: response.transactionStates.filter(({ transactionalId }) =>
      authorizer.permissions.may(DESCRIBE, TRANSACTIONAL_ID, transactionalId),
    ),
  })),
} satisfies Partial<AccessRules<ApiName>>;

function authorizeTransactionWrite(
  { transactionalId }: Transactional,
  { authorizer }: AuthorizationContext,
): Denial | undefined {
  return authorizer.authorize(WRITE, TRANSACTIONAL_ID, transactionalId);
}

function authorizeOffsetsWrite(
  request: Transactional & { readonly groupId: string },
  auth: AuthorizationContext,
): Denial | undefined {
  return authorizeTransactionWrite(request, auth) ?? authorizeGroupRead(request, auth);
}

/** Write permission on any topic also allows idempotent writes (KIP-679). */
function authorizeProducerId(
  { transactionalId }: RequestOf<'initProducerId'>,
  auth: AuthorizationContext,
): Denial | undefined {
  if (transactionalId !== null) return authorizeTransactionWrite({ transactionalId }, auth);
  const { authorizer } = auth;
  return authorizer.permissions.mayOnSome(WRITE, TOPIC)
    ? undefined
    : authorizer.authorize(IDEMPOTENT_WRITE, CLUSTER, CLUSTER_NAME);
}
