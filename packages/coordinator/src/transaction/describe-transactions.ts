import { Errors, type Timestamp } from '@moldau/core';
import { Status, stateName, type Transaction } from './transaction.ts';
import type { TransactionCalls, TransactionDecision, TransactionInput } from './transaction-calls.ts';

type Described = TransactionCalls['describeTransaction']['response'];

export function describeTransaction(
  { request: { transactionalId }, caller }: TransactionInput<'describeTransaction'>,
  known: Transaction | undefined,
): TransactionDecision {
  const reply: Described = known === undefined ? unknown(transactionalId) : describe(transactionalId, known);
  return { records: [], whenCommitted: [{ type: 'response', caller, reply }] };
}

function describe(transactionalId: string, known: Transaction): Described {
  const topics = (known.transactionPartitions ?? []).map(({ topic, partitionIds }) => ({
    topic,
    partitions: partitionIds,
  }));
  return {
    errorCode: Errors.NONE,
    transactionalId,
    transactionState: stateName(known),
    transactionTimeoutMs: known.transactionTimeoutMs,
    transactionStartTimeMs: known.transactionStartTimestampMs,
    producerId: known.producerId,
    producerEpoch: known.producerEpoch,
    topics,
  };
}

function unknown(transactionalId: string): Described {
  return {
    errorCode: Errors.TRANSACTIONAL_ID_NOT_FOUND,
    transactionalId,
    transactionState: '',
    transactionTimeoutMs: 0,
    transactionStartTimeMs: 0,
    producerId: 0,
    producerEpoch: 0,
    topics: [],
  };
}

export function listTransactions(
  { request, caller }: TransactionInput<'listTransactions'>,
  transactions: ReadonlyMap<string, Transaction>,
  wall: Timestamp,
): TransactionDecision {
  const { stateFilters, producerIdFilters, durationFilter, matches } = request;
  const isOld = (known: Transaction) => durationFilter < 0 || openFor(known, wall) > durationFilter;
  const reply: TransactionCalls['listTransactions']['response'][number][] = [];
  transactions.forEach((known, transactionalId) => {
    const { producerId } = known;
    const transactionState = stateName(known);
    if (stateFilters.length > 0 && !stateFilters.includes(transactionState)) return;
    if (producerIdFilters.length > 0 && !producerIdFilters.some((id) => id === producerId)) return;
    if (isOld(known) && matches(transactionalId)) reply.push({ transactionalId, producerId, transactionState });
  });
  return { records: [], whenCommitted: [{ type: 'response', caller, reply }] };
}

function openFor({ transactionStatus, transactionStartTimestampMs }: Transaction, wall: Timestamp): number {
  return transactionStatus === Status.Empty ? 0 : wall - transactionStartTimestampMs;
}
