import { type ErrorCode, Errors } from '@moldau/core';
import type { TransactionRecord } from '@moldau/kafka-protocol';
import type { Caller } from '../runtime/coordinator-shard.ts';
import { NO_EPOCH, NO_ID } from './transaction.ts';
import type { TransactionDecision, TransactionEffect, TransactionReply } from './transaction-calls.ts';

export const NOTHING: TransactionDecision = { records: [], whenCommitted: [] };

/**
 * Before it sends one of these results, the broker confirms that it is still the coordinator. From a deposed
 * coordinator, they could falsely confirm a request, abort a transaction or fence a producer.
 */
const needsProof: ReadonlySet<ErrorCode> = new Set([
  Errors.NONE,
  Errors.INVALID_PRODUCER_EPOCH,
  Errors.INVALID_TXN_STATE,
  Errors.INVALID_PRODUCER_ID_MAPPING,
  Errors.PRODUCER_FENCED,
  Errors.TRANSACTION_ABORTABLE,
]);

/** Responds without writing a record. */
export function respond(caller: Caller, errorCode: ErrorCode, fields: object = {}): TransactionDecision {
  const reply = { errorCode, ...fields } as TransactionReply;
  return { records: [], whenCommitted: [{ type: 'response', caller, reply, proven: needsProof.has(errorCode) }] };
}

/** Rejects a request whose response carries a producer id and epoch. */
export function reject(caller: Caller, errorCode: ErrorCode): TransactionDecision {
  return respond(caller, errorCode, { producerId: NO_ID, producerEpoch: NO_EPOCH });
}

export function writeAndRespond(
  record: TransactionRecord,
  caller: Caller,
  fields: object = {},
  ...effects: readonly TransactionEffect[]
): TransactionDecision {
  const reply = { errorCode: Errors.NONE, ...fields } as TransactionReply;
  return { records: [record], whenCommitted: [...effects, { type: 'response', caller, reply }] };
}
