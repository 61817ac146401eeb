import { type ErrorCode, Errors, NO_PRODUCER, type ProducerId } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { downgradeProducerFenced, submitToTransaction } from './transaction-calls.ts';

/** Version 6 (two-phase commit, KIP-939) is not stable in Kafka. */
const MAX_VERSION = 5;
const FENCED_SINCE = 4;

/** Assigns a producer id to an idempotent producer, or returns the id and epoch for a transactional id. */
export function initProducerId(broker: ApiBroker): ApiHandler<'initProducerId'> {
  return apiHandler(
    'initProducerId',
    (request, context, reply) => {
      const { transactionalId, transactionTimeoutMs: timeoutMs, producerEpoch } = request;
      const producerId = request.producerId as ProducerId;
      const reject = (errorCode: ErrorCode) =>
        reply({ throttleTimeMs: 0, errorCode, producerId: NO_PRODUCER, producerEpoch: -1 });
      if (transactionalId === '' || (producerId === NO_PRODUCER) !== (producerEpoch === -1))
        return reject(Errors.INVALID_REQUEST);
      if (transactionalId === null) {
        return broker.producerIds.take((errorCode, id = NO_PRODUCER) => {
          const epoch = errorCode === Errors.NONE ? 0 : -1;
          reply({ throttleTimeMs: 0, errorCode, producerId: id, producerEpoch: epoch });
        });
      }
      const call = { transactionalId, timeoutMs, producerId, producerEpoch };
      const submit = context.guard(() =>
        submitToTransaction(broker, 'initProducerId', call, context, (result) => {
          if (typeof result === 'number') return reject(result);
          const errorCode = downgradeProducerFenced(result.errorCode, context.apiVersion, FENCED_SINCE);
          reply({ throttleTimeMs: 0, ...result, errorCode });
        }),
      );
      // The coordinator may need a new producer id and cannot wait for one, so make sure first that one is available.
      broker.producerIds.prepare(submit);
    },
    MAX_VERSION,
  );
}
