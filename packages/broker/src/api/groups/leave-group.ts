import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroup } from './group-calls.ts';

/** The first version in which several members can leave, each with an error of its own (KIP-345). */
const SEVERAL_SINCE = 3;

export function leaveGroup(broker: ApiBroker): ApiHandler<'leaveGroup'> {
  return apiHandler('leaveGroup', (request, context, reply) => {
    const isOfOne = context.apiVersion < SEVERAL_SINCE;
    const members = isOfOne ? [{ memberId: request.memberId, groupInstanceId: null, reason: null }] : request.members;
    askGroup(broker, 'leaveGroup', { ...request, members }, context, (answer) => {
      if (typeof answer === 'number') return reply({ errorCode: answer, members: [] });
      if (!isOfOne) return reply(answer);
      reply({ errorCode: answer.errorCode || (answer.members?.[0]?.errorCode ?? 0) });
    });
  });
}
