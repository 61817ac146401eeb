import { errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from './group-calls.ts';

/** Handles joins, heartbeats, assignments and leaves in the consumer protocol (KIP-848). */
export function consumerGroupHeartbeat(broker: ApiBroker): ApiHandler<'consumerGroupHeartbeat'> {
  return apiHandler('consumerGroupHeartbeat', (request, context, reply) => {
    submitToGroup(broker, 'consumerGroupHeartbeat', request, context, (result, message) => {
      if (typeof result !== 'number') return reply(result);
      const errorMessage = message ?? errorInfo(result).meaning;
      reply({ throttleTimeMs: 0, errorCode: result, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 });
    });
  });
}
