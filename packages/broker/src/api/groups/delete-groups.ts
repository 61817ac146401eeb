import { distinctIds } from '@moldau/coordinator';
import { Errors, errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroups } from './group-calls.ts';

/** Deletes groups that have no members, and their offsets. */
export function deleteGroups(broker: ApiBroker): ApiHandler<'deleteGroups'> {
  return apiHandler('deleteGroups', ({ groupsNames }, context, reply) => {
    const requests = distinctIds(groupsNames).map((groupId) => ({ groupId }));
    askGroups(broker, 'deleteGroup', requests, context, (answers) => {
      const results = answers.map((answer, i) => {
        const errorCode = typeof answer === 'number' ? answer : answer.errorCode;
        const errorMessage = errorCode === Errors.NONE ? null : errorInfo(errorCode).meaning;
        return { groupId: requests[i]!.groupId, errorCode, errorMessage };
      });
      reply({ throttleTimeMs: 0, results });
    });
  });
}
