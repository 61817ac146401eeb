import { checkTransactionalId } from '@moldau/coordinator';
import { type ErrorCode, Errors, errorInfo, type ProducerId } from '@moldau/core';
import { type BatchFault, isTransactional, producerEpochOf, producerIdOf } from '@moldau/records';
import type { Partition, TopicIdPartition } from '@moldau/replication';
import type { TransactionalProducer } from '../../coordination/transactions/transaction-verifier.ts';
import type { RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** The first version in which Produce adds its partitions to the transaction implicitly (KIP-890). */
const TRANSACTION_V2_SINCE = 12;
/** The first version that may return TRANSACTION_ABORTABLE. */
const ABORTABLE_SINCE = 11;

/** The batches of a Produce request. `faults[i]` is the error found so far for `partitions[i]`, if any. */
export interface Produced {
  readonly partitions: readonly (TopicIdPartition & { readonly batches: Buffer })[];
  readonly faults: (BatchFault | undefined)[];
}

interface TransactionalBatch {
  readonly partition: Partition;
  readonly batch: Buffer;
  readonly slot: number;
}

/**
 * Verifies the partitions of transactional batches with the coordinator, and records a failure in `faults`. Calls
 * `append` once, possibly synchronously. Before `append` returns, it must have appended every batch that has no fault.
 */
export function verifyTransaction(
  broker: Pick<ApiBroker, 'transactions' | 'replicas'>,
  transactionalId: string,
  { partitions, faults }: Produced,
  context: Pick<RequestContext, 'apiVersion' | 'guard'>,
  append: () => void,
): void {
  const transactional = partitions.flatMap(({ topicId, partition: index, batches: batch }, slot) => {
    const isValid = faults[slot] === undefined && isTransactional(batch);
    const partition = isValid ? broker.replicas.partition(topicId, index) : undefined;
    return partition === undefined ? [] : [{ partition, batch, slot }];
  });
  const verified = context.guard((fault: BatchFault | undefined) => {
    if (fault !== undefined) for (const { slot } of transactional) faults[slot] = fault;
    append();
  });
  verify(broker, transactionalId, transactional, context.apiVersion, verified);
}

/** Returns the transaction version that a Produce version implies. */
export function transactionVersionOf(apiVersion: number): TransactionalProducer['version'] {
  return apiVersion >= TRANSACTION_V2_SINCE ? 2 : 1;
}

function verify(
  { transactions }: Pick<ApiBroker, 'transactions'>,
  transactionalId: string,
  transactional: readonly TransactionalBatch[],
  apiVersion: number,
  done: (fault: BatchFault | undefined) => void,
): void {
  const [first] = transactional;
  if (first === undefined) return done(undefined);
  const exceeded = checkTransactionalId(transactionalId);
  if (exceeded !== undefined) return done({ error: exceeded.errorCode, reason: exceeded.errorMessage });
  const producerId = producerIdOf(first.batch) as ProducerId;
  const producerEpoch = producerEpochOf(first.batch);
  const isFromOtherProducer = ({ batch }: TransactionalBatch) =>
    producerIdOf(batch) !== producerId || producerEpochOf(batch) !== producerEpoch;
  if (transactional.some(isFromOtherProducer))
    return done({
      error: Errors.INVALID_RECORD,
      reason: 'all transactional batches in a request must have the same producer id and epoch',
    });
  const version = transactionVersionOf(apiVersion);
  const producer: TransactionalProducer = { transactionalId, producerId, producerEpoch, version };
  const partitions = transactional.map(({ partition }) => partition);
  transactions.verifier.verify(producer, partitions, (error) => {
    const clientError = toClientError(error, apiVersion);
    done(clientError === Errors.NONE ? undefined : { error: clientError, reason: reasonOf(error) });
  });
}

/**
 * Returns the error message for the producer. The verifier reports an unavailable coordinator as NOT_ENOUGH_REPLICAS,
 * as Kafka does, so the usual text of that error would mislead.
 */
function reasonOf(error: ErrorCode): string {
  if (error !== Errors.NOT_ENOUGH_REPLICAS) return errorInfo(error).meaning;
  return 'the transaction coordinator could not confirm the transaction in time; it is unavailable, loading or still ending the previous transaction';
}

/** Produce never returns PRODUCER_FENCED: the producer must abort, and learns from EndTxn whether it is fenced. */
function toClientError(error: ErrorCode, apiVersion: number): ErrorCode {
  if (error === Errors.PRODUCER_FENCED) return Errors.INVALID_PRODUCER_EPOCH;
  return error === Errors.TRANSACTION_ABORTABLE && apiVersion < ABORTABLE_SINCE ? Errors.INVALID_TXN_STATE : error;
}
