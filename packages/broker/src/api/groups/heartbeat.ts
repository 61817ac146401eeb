import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroup } from './group-calls.ts';

/** A member of a classic group lives, and learns whether the group rebalances. */
export function heartbeat(broker: ApiBroker): ApiHandler<'heartbeat'> {
  return apiHandler('heartbeat', (request, context, reply) => {
    askGroup(broker, 'heartbeat', request, context, (answer) =>
      reply(typeof answer === 'number' ? { errorCode: answer } : answer),
    );
  });
}
