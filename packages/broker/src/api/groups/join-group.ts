import { Errors } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroup } from './group-calls.ts';

/** From here on a refusal names no protocol, where older ones name an empty one. */
const NAMELESS_SINCE = 7;

/** Waits until all members have joined, which may take minutes. */
export function joinGroup(broker: ApiBroker): ApiHandler<'joinGroup'> {
  return apiHandler('joinGroup', (request, context, reply) => {
    const refused = { protocolName: context.apiVersion >= NAMELESS_SINCE ? null : '', leader: '', members: [] };
    askGroup(broker, 'joinGroup', request, context, (answer) => {
      if (typeof answer === 'number') reply({ errorCode: answer, memberId: request.memberId, ...refused });
      else reply(answer.errorCode === Errors.NONE ? answer : { ...answer, ...refused });
    });
  });
}
