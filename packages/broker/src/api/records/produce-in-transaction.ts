import { checkTransactionalId } from '@moldau/coordinator';
import { type ErrorCode, Errors, errorInfo, type ProducerId } from '@moldau/core';
import { type BatchFault, isTransactional, producerEpochOf, producerIdOf } from '@moldau/records';
import type { Partition, TopicIdPartition } from '@moldau/replication';
import type { Entrant } from '../../coordination/transactions/transaction-gate.ts';
import type { RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** The first version whose clients let partitions join by themselves (KIP-890), and the one that can say: abort, and go on. */
const JOINS_SINCE = 12;
const ABORTABLE_SINCE = 11;

/** What a Produce request wants to write, and what is wrong with it so far, place by place. */
export interface Produced {
  readonly partitions: readonly (TopicIdPartition & { readonly batches: Buffer })[];
  readonly faults: (BatchFault | undefined)[];
}

interface Entering {
  readonly partition: Partition;
  readonly batch: Buffer;
  readonly slot: number;
}

/**
 * Has the coordinator know of the partitions before records of a transaction enter them. `append` comes once, perhaps before this
 * returns, and appends in that very turn whatever is without a fault by then.
 */
export function enterTransaction(
  broker: Pick<ApiBroker, 'transactions' | 'replicas'>,
  transactionalId: string,
  { partitions, faults }: Produced,
  context: Pick<RequestContext, 'apiVersion' | 'later'>,
  append: () => void,
): void {
  const entering = partitions.flatMap(({ topicId, partition: index, batches: batch }, slot) => {
    const isSound = faults[slot] === undefined && isTransactional(batch);
    const partition = isSound ? broker.replicas.partition(topicId, index) : undefined;
    return partition === undefined ? [] : [{ partition, batch, slot }];
  });
  const entered = context.later((fault: BatchFault | undefined) => {
    if (fault !== undefined) for (const { slot } of entering) faults[slot] = fault;
    append();
  });
  enter(broker, transactionalId, entering, context.apiVersion, entered);
}

/** That the client of a Produce request speaks. */
export function transactionVersionOf(apiVersion: number): Entrant['version'] {
  return apiVersion >= JOINS_SINCE ? 2 : 1;
}

function enter(
  { transactions }: Pick<ApiBroker, 'transactions'>,
  transactionalId: string,
  entering: readonly Entering[],
  apiVersion: number,
  done: (fault: BatchFault | undefined) => void,
): void {
  const [first] = entering;
  if (first === undefined) return done(undefined);
  const exceeded = checkTransactionalId(transactionalId);
  if (exceeded !== undefined) return done({ error: exceeded.errorCode, reason: exceeded.errorMessage });
  const producerId = producerIdOf(first.batch) as ProducerId;
  const producerEpoch = producerEpochOf(first.batch);
  const isOfAnother = ({ batch }: Entering) =>
    producerIdOf(batch) !== producerId || producerEpochOf(batch) !== producerEpoch;
  if (entering.some(isOfAnother))
    return done({ error: Errors.INVALID_RECORD, reason: 'one request, but several transactional producers' });
  const version = transactionVersionOf(apiVersion);
  const entrant: Entrant = { transactionalId, producerId, producerEpoch, version };
  const partitions = entering.map(({ partition }) => partition);
  transactions.gate.enter(entrant, partitions, (error) => {
    const told = asProducerHearsIt(error, apiVersion);
    done(told === Errors.NONE ? undefined : { error: told, reason: reasonOf(error) });
  });
}

/** The gate reports an unavailable coordinator as NOT_ENOUGH_REPLICAS, as Kafka does, because every producer retries that error. */
function reasonOf(error: ErrorCode): string {
  if (error !== Errors.NOT_ENOUGH_REPLICAS) return errorInfo(error).meaning;
  return 'the transaction coordinator could not confirm the transaction in time; it is unavailable, loading or still ending the previous transaction';
}

/** A fenced producer learns from the end of its transaction whether it is over itself: until then it can only abort. */
function asProducerHearsIt(error: ErrorCode, apiVersion: number): ErrorCode {
  if (error === Errors.PRODUCER_FENCED) return Errors.INVALID_PRODUCER_EPOCH;
  return error === Errors.TRANSACTION_ABORTABLE && apiVersion < ABORTABLE_SINCE ? Errors.INVALID_TXN_STATE : error;
}
