import { Errors, getOrCreate } from '@moldau/core';
import { transactionRecords } from '@moldau/kafka-protocol';
import type { Moment } from '../runtime/coordinator-shard.ts';
import { staleProducerError } from './end-transaction.ts';
import { respond, writeAndRespond } from './respond.ts';
import { isCurrent, isPrepared, Status, type Transaction } from './transaction.ts';
import type { TopicPartitions, TransactionDecision, TransactionInput } from './transaction-calls.ts';

/** Adds partitions to the transaction. If none is open, this starts one. */
export function addPartitions(
  { request, caller }: TransactionInput<'addPartitions'>,
  known: Transaction | undefined,
  at: Moment,
): TransactionDecision {
  if (known === undefined) return respond(caller, Errors.INVALID_PRODUCER_ID_MAPPING);
  if (isPrepared(known)) return respond(caller, Errors.CONCURRENT_TRANSACTIONS);
  if (!isCurrent(known, request)) return respond(caller, staleProducerError(known, request));
  const { transactionalId, partitions, version } = request;
  const isOpen = known.transactionStatus === Status.Ongoing;
  const before = isOpen ? (known.transactionPartitions ?? []) : [];
  if (isOpen && hasAll(before, partitions)) return respond(caller, Errors.NONE);
  const opened: Transaction = {
    ...known,
    transactionStatus: Status.Ongoing,
    transactionPartitions: merged(before, partitions),
    transactionLastUpdateTimestampMs: at.wall,
    transactionStartTimestampMs: isOpen ? known.transactionStartTimestampMs : at.wall,
    clientTransactionVersion: version,
  };
  return writeAndRespond(transactionRecords.make('TransactionLog', { transactionalId }, opened), caller);
}

export function verifyPartitions(
  { request, caller }: TransactionInput<'verifyPartitions'>,
  known: Transaction | undefined,
): TransactionDecision {
  if (known === undefined) return respond(caller, Errors.INVALID_PRODUCER_ID_MAPPING);
  if (isPrepared(known)) return respond(caller, Errors.CONCURRENT_TRANSACTIONS);
  if (request.producerId !== known.producerId) return respond(caller, Errors.INVALID_PRODUCER_ID_MAPPING);
  if (!isCurrent(known, request)) return respond(caller, Errors.INVALID_PRODUCER_EPOCH);
  const isThere =
    known.transactionStatus === Status.Ongoing && hasAll(known.transactionPartitions ?? [], request.partitions);
  return respond(caller, isThere ? Errors.NONE : Errors.TRANSACTION_ABORTABLE);
}

function hasAll(known: readonly TopicPartitions[], wanted: readonly TopicPartitions[]): boolean {
  const present = partitionSets(known);
  return wanted.every(({ topic, partitionIds }) =>
    partitionIds.every((partition) => present.get(topic)?.has(partition)),
  );
}

function merged(known: readonly TopicPartitions[], added: readonly TopicPartitions[]) {
  return Array.from(partitionSets([...known, ...added]), ([topic, partitionIds]) => ({
    topic,
    partitionIds: [...partitionIds],
  }));
}

function partitionSets(topics: readonly TopicPartitions[]): Map<string, Set<number>> {
  const all = new Map<string, Set<number>>();
  for (const { topic, partitionIds } of topics) {
    const partitions = getOrCreate(all, topic, () => new Set());
    for (const partition of partitionIds) partitions.add(partition);
  }
  return all;
}
