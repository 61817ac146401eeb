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
import { readsGroup, refusedOffsets, unreadableTopic } from '../groups/group-rules.ts';
import { partitionFault } from './add-partitions-to-txn.ts';

const { WRITE, ALTER, DESCRIBE, CLUSTER_ACTION, IDEMPOTENT_WRITE } = Operation;
const { TOPIC, CLUSTER, TRANSACTIONAL_ID } = AclResource;

type Transactional = { readonly transactionalId: string };

/** All partitions join, or none: beside a refused one the others are not attempted. */
const addPartitionsToTxn: AccessRule<'addPartitionsToTxn'> = (request, hearing) => {
  const topics = request.v3AndBelowTopics;
  const ofId = writesTransaction({ transactionalId: request.v3AndBelowTransactionalId }, hearing);
  const denials = topics.map(({ name }) => ofId ?? authorizeTopic(hearing, WRITE, name));
  if (ofId === undefined && denials.every((denial) => denial === undefined)) return undefined;
  const resultsByTopicV3AndBelow = topics.map(({ name, partitions }, i) => {
    const errorOf = (partition: number): ErrorCode =>
      denials[i]?.errorCode ?? (partitionFault(hearing, name, partition) || Errors.OPERATION_NOT_ATTEMPTED);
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
  perItem('describeTransactions', 'transactionalIds', 'transactionStates', (transactionalId, { judge }) => {
    const denial = judge.demand(DESCRIBE, TRANSACTIONAL_ID, transactionalId);
    const nothing = { transactionState: '', transactionTimeoutMs: 0, transactionStartTimeMs: 0, topics: [] };
    return denial && { transactionalId, ...denial, producerId: 0, producerEpoch: 0, ...nothing };
  }),
  (response, hearing) => ({
    ...response,
    transactionStates: response.transactionStates.map((state) => ({
      ...state,
      topics: state.topics.filter(({ topic }) => mayDescribe(hearing, topic)),
    })),
  }),
);

export const transactionRules = {
  initProducerId: perRequest('initProducerId', demandProducerId, (denial) => ({ ...denial, producerEpoch: -1 })),
  addPartitionsToTxn,
  addOffsetsToTxn: perRequest('addOffsetsToTxn', writesOffsets),
  endTxn: perRequest('endTxn', writesTransaction),
  txnOffsetCommit: inOrder<'txnOffsetCommit'>(
    perRequest('txnOffsetCommit', writesOffsets, refusedOffsets),
    perItem('txnOffsetCommit', 'topics', 'topics', unreadableTopic),
  ),
  writeTxnMarkers: unlessOnCluster(CLUSTER_ACTION, writeTxnMarkers),
  describeTransactions,
  listTransactions: filteringResponse<'listTransactions'>(open, (response, { judge }) => ({
    ...response,
    transactionStates: response.transactionStates.filter(({ transactionalId }) =>
      judge.rights.may(DESCRIBE, TRANSACTIONAL_ID, transactionalId),
    ),
  })),
} satisfies Partial<AccessRules<ApiName>>;

function writesTransaction({ transactionalId }: Transactional, { judge }: AuthorizationContext): Denial | undefined {
  return judge.demand(WRITE, TRANSACTIONAL_ID, transactionalId);
}

function writesOffsets(
  request: Transactional & { readonly groupId: string },
  hearing: AuthorizationContext,
): Denial | undefined {
  return writesTransaction(request, hearing) ?? readsGroup(request, hearing);
}

/** Who may write to some topic may do so idempotently (KIP-679). */
function demandProducerId(
  { transactionalId }: RequestOf<'initProducerId'>,
  hearing: AuthorizationContext,
): Denial | undefined {
  if (transactionalId !== null) return writesTransaction({ transactionalId }, hearing);
  const { judge } = hearing;
  return judge.rights.mayOnSome(WRITE, TOPIC) ? undefined : judge.demand(IDEMPOTENT_WRITE, CLUSTER, CLUSTER_NAME);
}
