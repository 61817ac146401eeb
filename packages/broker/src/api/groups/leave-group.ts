import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from './group-calls.ts';

/** The first version in which several members can leave, each with an error of its own (KIP-345). */
const BATCHED_SINCE = 3;

export function leaveGroup(broker: ApiBroker): ApiHandler<'leaveGroup'> {
  return apiHandler('leaveGroup', (request, context, reply) => {
    const isSingleMember = context.apiVersion < BATCHED_SINCE;
    const members = isSingleMember
      ? [{ memberId: request.memberId, groupInstanceId: null, reason: null }]
      : request.members;
    submitToGroup(broker, 'leaveGroup', { ...request, members }, context, (result) => {
      if (typeof result === 'number') return reply({ errorCode: result, members: [] });
      if (!isSingleMember) return reply(result);
      reply({ errorCode: result.errorCode || (result.members?.[0]?.errorCode ?? 0) });
    });
  });
}
