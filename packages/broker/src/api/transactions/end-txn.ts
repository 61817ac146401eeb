import { NO_PRODUCER, type ProducerId } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { downgradeProducerFenced, submitToTransaction } from './transaction-calls.ts';

/** The first version that returns the producer epoch for the next transaction (KIP-890). */
const TRANSACTION_V2_SINCE = 5;
const FENCED_SINCE = 2;

/** Commits or aborts a transaction. Responds when the outcome is durable; the markers are written afterward. */
export function endTxn(broker: ApiBroker): ApiHandler<'endTxn'> {
  return apiHandler('endTxn', (request, context, reply) => {
    const version = context.apiVersion >= TRANSACTION_V2_SINCE ? 2 : 1;
    const call = { ...request, producerId: request.producerId as ProducerId, version } as const;
    submitToTransaction(broker, 'endTransaction', call, context, (result) => {
      if (typeof result === 'number')
        return reply({ throttleTimeMs: 0, errorCode: result, producerId: NO_PRODUCER, producerEpoch: -1 });
      const errorCode = downgradeProducerFenced(result.errorCode, context.apiVersion, FENCED_SINCE);
      reply({ throttleTimeMs: 0, ...result, errorCode });
    });
  });
}
