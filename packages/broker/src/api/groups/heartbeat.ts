import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from './group-calls.ts';

/** Keeps a member of a classic group alive, and notifies it when the group is rebalancing. */
export function heartbeat(broker: ApiBroker): ApiHandler<'heartbeat'> {
  return apiHandler('heartbeat', (request, context, reply) => {
    submitToGroup(broker, 'heartbeat', request, context, (result) =>
      reply(typeof result === 'number' ? { errorCode: result } : result),
    );
  });
}
