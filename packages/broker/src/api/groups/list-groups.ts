import { Errors } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { groupCaller } from './group-calls.ts';

/** Lists the groups that this broker coordinates. A client must query every broker to list all groups. */
export function listGroups({ groups }: ApiBroker): ApiHandler<'listGroups'> {
  return apiHandler('listGroups', (request, context, reply) => {
    const respond = context.guard((listed: Parameters<Parameters<typeof groups.list>[2]>[0]) =>
      reply(
        typeof listed === 'number' ? { errorCode: listed, groups: [] } : { errorCode: Errors.NONE, groups: listed },
      ),
    );
    groups.list(request, groupCaller(context), respond);
  });
}
