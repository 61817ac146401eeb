import { type ErrorCode, Errors, NO_OFFSET } from '@moldau/core';
import { baseSequenceOf, decodeControlRecord, isTransactional, producerEpochOf } from '@moldau/records';
import type { ProducerBatch } from './producer-batch.ts';

/** From this version on each transaction has an epoch of its own, and its marker the next one (KIP-890). */
const EPOCH_EACH_SINCE = 2;

/** Whether epoch and transaction of a data batch let it come next. `last`: what is known of its producer. */
export function dataVerdict(last: ProducerBatch, batch: Buffer, at: number): ErrorCode {
  const epoch = producerEpochOf(batch, at);
  if (epoch < last.epoch) return Errors.INVALID_PRODUCER_EPOCH;
  if (last.transactionStart === NO_OFFSET) return Errors.NONE;
  // The marker that is still to come would end the newer transaction, too.
  if (epoch > last.epoch) return Errors.CONCURRENT_TRANSACTIONS;
  return isTransactional(batch, at) ? Errors.NONE : Errors.INVALID_TXN_STATE;
}

/** Of a producer that is unknown here: the beginning of its transaction must have been lost on the way. */
export function lacksBeginning(batch: Buffer, at: number, transactionVersion: number): boolean {
  return transactionVersion >= EPOCH_EACH_SINCE && isTransactional(batch, at) && baseSequenceOf(batch, at) !== 0;
}

/**
 * Whether a marker may end a transaction here. `last`: what is known of its producer. NONE: yes, also where nothing is open, for it
 * fences older epochs and coordinators. `last` itself: an equal marker did so before.
 */
export function markerVerdict(
  last: ProducerBatch | undefined,
  marker: Buffer,
  transactionVersion: number,
): ErrorCode | ProducerBatch {
  const record = decodeControlRecord(marker);
  if (record?.type !== 'commit' && record?.type !== 'abort') return Errors.INVALID_RECORD;
  if (last === undefined) return Errors.NONE;
  const epoch = producerEpochOf(marker);
  if (record.coordinatorEpoch < last.coordinatorEpoch) return Errors.TRANSACTION_COORDINATOR_FENCED;
  if (epoch < last.epoch) return Errors.INVALID_PRODUCER_EPOCH;
  if (epoch > last.epoch) return Errors.NONE;
  const isOpen = last.transactionStart !== NO_OFFSET;
  if (transactionVersion >= EPOCH_EACH_SINCE) return isOpen ? Errors.INVALID_PRODUCER_EPOCH : last;
  // These transactions share an epoch, so an equal marker may end a later one that a deposed leader never received. Only the
  // replication of a new marker proves that this replica still leads.
  return Errors.NONE;
}
