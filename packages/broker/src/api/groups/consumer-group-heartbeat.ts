import { errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroup } from './group-calls.ts';

/** All that a member of a consumer group of the newer kind says and is told (KIP-848). */
export function consumerGroupHeartbeat(broker: ApiBroker): ApiHandler<'consumerGroupHeartbeat'> {
  return apiHandler('consumerGroupHeartbeat', (request, context, reply) => {
    askGroup(broker, 'consumerGroupHeartbeat', request, context, (answer, message) => {
      if (typeof answer !== 'number') return reply(answer);
      const errorMessage = message ?? errorInfo(answer).meaning;
      reply({ throttleTimeMs: 0, errorCode: answer, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 });
    });
  });
}
