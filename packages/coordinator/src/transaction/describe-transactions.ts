import { Errors, type Timestamp } from '@moldau/core';
import type { Moment } from '../runtime/coordinator-shard.ts';
import { Status, stateName, type Transaction } from './transaction.ts';
import type { TransactionCalls, TransactionDecision, TransactionInput, TransactionReply } from './transaction-calls.ts';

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
  { wall }: Moment,
): TransactionDecision {
  const { stateFilters, producerIdFilters, durationFilter, matches } = request;
  const isOld = (known: Transaction) => durationFilter < 0 || openFor(known, wall) > durationFilter;
  const reply: TransactionReply = Array.from(transactions)
    .filter(([, known]) => stateFilters.length === 0 || stateFilters.includes(stateName(known)))
    .filter(([, { producerId }]) => producerIdFilters.length === 0 || producerIdFilters.some((id) => id === producerId))
    .filter(([id, known]) => isOld(known) && matches(id))
    .map(([transactionalId, known]) => ({
      transactionalId,
      producerId: known.producerId,
      transactionState: stateName(known),
    }));
  return { records: [], whenCommitted: [{ type: 'response', caller, reply }] };
}

function openFor({ transactionStatus, transactionStartTimestampMs }: Transaction, wall: Timestamp): number {
  return transactionStatus === Status.Empty ? 0 : wall - transactionStartTimestampMs;
}
