import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from './group-calls.ts';

/** Returns a classic group member's assignment, once the group leader has sent it. */
export function syncGroup(broker: ApiBroker): ApiHandler<'syncGroup'> {
  return apiHandler('syncGroup', (request, context, reply) => {
    submitToGroup(broker, 'syncGroup', request, context, (result) =>
      reply(typeof result === 'number' ? { errorCode: result, assignment: Buffer.alloc(0) } : result),
    );
  });
}
