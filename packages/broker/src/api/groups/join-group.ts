import { Errors } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from './group-calls.ts';

/** From this version on, the protocol name in an error response is null instead of empty. */
const NULL_PROTOCOL_SINCE = 7;

/** Adds a member to a classic group. Responds when all members have joined, which may take minutes. */
export function joinGroup(broker: ApiBroker): ApiHandler<'joinGroup'> {
  return apiHandler('joinGroup', (request, context, reply) => {
    const errorFields = {
      protocolName: context.apiVersion >= NULL_PROTOCOL_SINCE ? null : '',
      leader: '',
      members: [],
    };
    submitToGroup(broker, 'joinGroup', request, context, (result) => {
      if (typeof result === 'number') reply({ errorCode: result, memberId: request.memberId, ...errorFields });
      else reply(result.errorCode === Errors.NONE ? result : { ...result, ...errorFields });
    });
  });
}
