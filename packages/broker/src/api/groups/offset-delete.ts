import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from './group-calls.ts';

/** Deletes a group's offsets for topics that no member subscribes to (KIP-496). */
export function offsetDelete(broker: ApiBroker): ApiHandler<'offsetDelete'> {
  return apiHandler('offsetDelete', (request, context, reply) => {
    submitToGroup(broker, 'offsetDelete', request, context, (result) =>
      reply(typeof result === 'number' ? { throttleTimeMs: 0, errorCode: result, topics: [] } : result),
    );
  });
}
