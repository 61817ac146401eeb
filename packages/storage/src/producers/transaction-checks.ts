import { type ErrorCode, Errors, NO_OFFSET } from '@moldau/core';
import { baseSequenceOf, decodeControlRecord, isTransactional, producerEpochOf } from '@moldau/records';
import type { ProducerStateEntry } from './producer-state-entry.ts';

/** From this transaction version on, every marker bumps the producer epoch (KIP-890). */
const EPOCH_BUMP_SINCE = 2;

/** Checks a data batch's epoch and transactional flag against `last`, the producer's current state. */
export function checkDataBatch(last: ProducerStateEntry, batch: Buffer, at: number): ErrorCode {
  const epoch = producerEpochOf(batch, at);
  if (epoch < last.epoch) return Errors.INVALID_PRODUCER_EPOCH;
  if (last.transactionStart === NO_OFFSET) return Errors.NONE;
  // Wait for the marker of the open transaction, which would otherwise also end the one in the new epoch.
  if (epoch > last.epoch) return Errors.CONCURRENT_TRANSACTIONS;
  return isTransactional(batch, at) ? Errors.NONE : Errors.INVALID_TXN_STATE;
}

/** Checks the batch of a producer whose last sequence is unknown. `last` is undefined if its epoch is unknown too. */
export function checkAnySequence(
  last: ProducerStateEntry | undefined,
  batch: Buffer,
  at: number,
  transactionVersion: number,
): ErrorCode {
  const error = last === undefined ? Errors.NONE : checkDataBatch(last, batch, at);
  if (error !== Errors.NONE) return error;
  return isMissingFirstBatch(batch, at, transactionVersion) ? Errors.OUT_OF_ORDER_SEQUENCE_NUMBER : Errors.NONE;
}

/** Whether an unknown producer's transactional batch has a sequence above 0, so that an earlier batch was lost. */
function isMissingFirstBatch(batch: Buffer, at: number, transactionVersion: number): boolean {
  return transactionVersion >= EPOCH_BUMP_SINCE && isTransactional(batch, at) && baseSequenceOf(batch, at) !== 0;
}

/**
 * Checks a transaction marker against `last`, the producer's current state. Returns NONE if it may be appended, even
 * with no open transaction, because it fences older epochs and coordinators. Returns `last` for a duplicate.
 */
export function checkTransactionMarker(
  last: ProducerStateEntry | undefined,
  marker: Buffer,
  transactionVersion: number,
): ErrorCode | ProducerStateEntry {
  const record = decodeControlRecord(marker);
  if (record?.type !== 'commit' && record?.type !== 'abort') return Errors.INVALID_RECORD;
  if (last === undefined) return Errors.NONE;
  const epoch = producerEpochOf(marker);
  if (record.coordinatorEpoch < last.coordinatorEpoch) return Errors.TRANSACTION_COORDINATOR_FENCED;
  if (epoch < last.epoch) return Errors.INVALID_PRODUCER_EPOCH;
  if (epoch > last.epoch) return Errors.NONE;
  const isOpen = last.transactionStart !== NO_OFFSET;
  if (transactionVersion >= EPOCH_BUMP_SINCE) return isOpen ? Errors.INVALID_PRODUCER_EPOCH : last;
  // Before transaction version 2, consecutive transactions share an epoch. So a marker that looks like a duplicate may
  // end a later transaction that this replica missed because it was deposed. Append it again: only replicating it
  // proves that this replica still leads.
  return Errors.NONE;
}
