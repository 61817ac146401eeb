import { checkTransactionalId, type TransactionCallName, type TransactionCalls } from '@moldau/coordinator';
import { type ErrorCode, Errors, isSchemaRegistry, SCHEMAS_TRANSACTIONAL_ID } from '@moldau/core';
import type { RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/**
 * Submits a request to this broker's transaction coordinator. `done` receives an error code instead of a response if,
 * for example, the transactional id is invalid or another broker coordinates it.
 */
export function submitToTransaction<Name extends Exclude<TransactionCallName, 'listTransactions'>>(
  { transactions }: Pick<ApiBroker, 'transactions'>,
  type: Name,
  request: TransactionCalls[Name]['request'],
  context: RequestContext,
  done: (result: TransactionCalls[Name]['response'] | ErrorCode) => void,
): void {
  const isReserved = request.transactionalId === SCHEMAS_TRANSACTIONAL_ID && type !== 'describeTransaction';
  if (request.transactionalId === '' || checkTransactionalId(request.transactionalId) !== undefined)
    done(Errors.INVALID_REQUEST);
  else if (isReserved && !isSchemaRegistry(context.requester.identity))
    done(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
  else transactions.coordinator.submit(type, request, context.guard(done));
}

/** Replaces PRODUCER_FENCED with INVALID_PRODUCER_EPOCH in API versions before `since`. */
export function downgradeProducerFenced(errorCode: ErrorCode, apiVersion: number, since: number): ErrorCode {
  return errorCode === Errors.PRODUCER_FENCED && apiVersion < since ? Errors.INVALID_PRODUCER_EPOCH : errorCode;
}
