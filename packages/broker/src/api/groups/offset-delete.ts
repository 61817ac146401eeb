import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroup } from './group-calls.ts';

/** Forgets offsets for topics that no member consumes any more (KIP-496). */
export function offsetDelete(broker: ApiBroker): ApiHandler<'offsetDelete'> {
  return apiHandler('offsetDelete', (request, context, reply) => {
    askGroup(broker, 'offsetDelete', request, context, (answer) =>
      reply(typeof answer === 'number' ? { throttleTimeMs: 0, errorCode: answer, topics: [] } : answer),
    );
  });
}
