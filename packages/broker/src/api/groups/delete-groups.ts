import { distinctIds } from '@moldau/coordinator';
import { Errors, errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroups } from './group-calls.ts';

/** Deletes groups that have no members, and their offsets. */
export function deleteGroups(broker: ApiBroker): ApiHandler<'deleteGroups'> {
  return apiHandler('deleteGroups', ({ groupsNames }, context, reply) => {
    const requests = distinctIds(groupsNames).map((groupId) => ({ groupId }));
    submitToGroups(broker, 'deleteGroup', requests, context, (outcomes) => {
      const results = outcomes.map((result, i) => {
        const errorCode = typeof result === 'number' ? result : result.errorCode;
        const errorMessage = errorCode === Errors.NONE ? null : errorInfo(errorCode).meaning;
        return { groupId: requests[i]!.groupId, errorCode, errorMessage };
      });
      reply({ throttleTimeMs: 0, results });
    });
  });
}
