import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroup } from './group-calls.ts';

/** Waits for the assignment that the leader of the group makes. */
export function syncGroup(broker: ApiBroker): ApiHandler<'syncGroup'> {
  return apiHandler('syncGroup', (request, context, reply) => {
    askGroup(broker, 'syncGroup', request, context, (answer) =>
      reply(typeof answer === 'number' ? { errorCode: answer, assignment: Buffer.alloc(0) } : answer),
    );
  });
}
