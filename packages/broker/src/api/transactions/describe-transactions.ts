import { stateNames, type TransactionCalls } from '@moldau/coordinator';
import { type ErrorCode, Errors, NamePattern, PatternSyntaxError, type ProducerId } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { RepeatLimit } from '../repeat-limit.ts';
import { submitToTransaction } from './transaction-calls.ts';

type Described = TransactionCalls['describeTransaction']['response'];

export function describeTransactions(broker: ApiBroker): ApiHandler<'describeTransactions'> {
  return apiHandler('describeTransactions', ({ transactionalIds }, context, reply) => {
    const described: Described[] = [];
    let pending = transactionalIds.length;
    if (pending === 0) return reply({ throttleTimeMs: 0, transactionStates: [] });
    const limit = new RepeatLimit();
    for (const [index, transactionalId] of transactionalIds.entries()) {
      const finish = (result: Described | ErrorCode) => {
        described[index] = typeof result === 'number' ? transactionError(transactionalId, result) : result;
        pending--;
        if (pending === 0) reply({ throttleTimeMs: 0, transactionStates: described });
      };
      if (limit.isExceededBy(transactionalId)) finish(Errors.INVALID_REQUEST);
      else submitToTransaction(broker, 'describeTransaction', { transactionalId }, context, finish);
    }
  });
}

function transactionError(transactionalId: string, errorCode: ErrorCode): Described {
  const empty = { transactionState: '', transactionTimeoutMs: 0, transactionStartTimeMs: 0, topics: [] };
  return { errorCode, transactionalId, producerId: 0, producerEpoch: 0, ...empty };
}

/** Lists the transactions that this broker coordinates. A client must query every broker to list all of them. */
export function listTransactions({ transactions }: ApiBroker): ApiHandler<'listTransactions'> {
  return apiHandler('listTransactions', (request, context, reply) => {
    const { stateFilters, durationFilter, transactionalIdPattern } = request;
    const reject = (errorCode: ErrorCode) =>
      reply({ throttleTimeMs: 0, errorCode, unknownStateFilters: [], transactionStates: [] });
    const pattern = transactionalIdPattern ? compilePattern(transactionalIdPattern) : undefined;
    if (pattern === null) return reject(Errors.INVALID_REGULAR_EXPRESSION);
    const known = stateFilters.filter((state) => stateNames.has(state));
    const unknownStateFilters = stateFilters.filter((state) => !stateNames.has(state));
    if (known.length === 0 && unknownStateFilters.length > 0)
      return reply({ throttleTimeMs: 0, errorCode: Errors.NONE, unknownStateFilters, transactionStates: [] });
    const filters = {
      stateFilters: known,
      producerIdFilters: request.producerIdFilters as readonly ProducerId[],
      durationFilter,
      matches: (id: string) => pattern?.matches(id) ?? true,
    };
    transactions.coordinator.list(
      filters,
      context.guard((listed) => {
        if (typeof listed === 'number') return reject(listed);
        reply({ throttleTimeMs: 0, errorCode: Errors.NONE, unknownStateFilters, transactionStates: listed });
      }),
    );
  });
}

/** Returns null for an invalid pattern. */
function compilePattern(pattern: string): NamePattern | null {
  try {
    return new NamePattern(pattern);
  } catch (error) {
    if (error instanceof PatternSyntaxError) return null;
    throw error;
  }
}
