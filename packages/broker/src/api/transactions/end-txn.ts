import { NO_PRODUCER, type ProducerId } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askTransaction, fencedOfItsTime } from './transaction-calls.ts';

/** The first version that gives the producer the epoch of its next transaction (KIP-890). */
const RAISES_EPOCH_SINCE = 5;
const FENCED_SINCE = 2;

/** Commits or aborts. Answers when the outcome stands; the partitions hear of it afterwards. */
export function endTxn(broker: ApiBroker): ApiHandler<'endTxn'> {
  return apiHandler('endTxn', (request, context, reply) => {
    const version = context.apiVersion >= RAISES_EPOCH_SINCE ? 2 : 1;
    const asked = { ...request, producerId: request.producerId as ProducerId, version } as const;
    askTransaction(broker, 'endTransaction', asked, context, (answer) => {
      if (typeof answer === 'number')
        return reply({ throttleTimeMs: 0, errorCode: answer, producerId: NO_PRODUCER, producerEpoch: -1 });
      const errorCode = fencedOfItsTime(answer.errorCode, context.apiVersion, FENCED_SINCE);
      reply({ throttleTimeMs: 0, ...answer, errorCode });
    });
  });
}
