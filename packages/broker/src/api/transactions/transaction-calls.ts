import { checkTransactionalId, type TransactionCallName, type TransactionCalls } from '@moldau/coordinator';
import { type ErrorCode, Errors } from '@moldau/core';
import type { RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** Asks the coordinator of one transactional id. `done` gets the error of a coordinator that is not here or not ready. */
export function askTransaction<Name extends Exclude<TransactionCallName, 'listTransactions'>>(
  { transactions }: Pick<ApiBroker, 'transactions'>,
  type: Name,
  request: TransactionCalls[Name]['request'],
  context: RequestContext,
  done: (answer: TransactionCalls[Name]['response'] | ErrorCode) => void,
): void {
  if (request.transactionalId === '' || checkTransactionalId(request.transactionalId) !== undefined)
    done(Errors.INVALID_REQUEST);
  else transactions.coordinator.ask(type, request, context.later(done));
}

/** `since`: the first version whose clients know PRODUCER_FENCED. */
export function fencedOfItsTime(errorCode: ErrorCode, apiVersion: number, since: number): ErrorCode {
  return errorCode === Errors.PRODUCER_FENCED && apiVersion < since ? Errors.INVALID_PRODUCER_EPOCH : errorCode;
}
