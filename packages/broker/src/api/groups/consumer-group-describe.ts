import { errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { groupOperations } from '../security/authorized-operations.ts';
import { askGroups } from './group-calls.ts';

/** State, members and assignments of consumer groups of the newer kind (KIP-848). */
export function consumerGroupDescribe(broker: ApiBroker): ApiHandler<'consumerGroupDescribe'> {
  return apiHandler('consumerGroupDescribe', ({ groupIds, includeAuthorizedOperations }, context, reply) => {
    const requests = groupIds.map((groupId) => ({ groupId }));
    askGroups(broker, 'describeConsumerGroup', requests, context, (answers) => {
      const groups = answers.map((answer, i) => {
        if (typeof answer !== 'number')
          return { ...answer, ...groupOperations(answer.errorCode, includeAuthorizedOperations) };
        const nothing = { groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };
        const { meaning: errorMessage } = errorInfo(answer);
        return { errorCode: answer, errorMessage, groupId: groupIds[i]!, ...nothing };
      });
      reply({ throttleTimeMs: 0, groups });
    });
  });
}
