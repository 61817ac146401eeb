import { errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { withGroupOperations } from '../security/authorized-operations.ts';
import { submitToGroups } from './group-calls.ts';

/** Describes the state, members and assignments of groups that use the consumer protocol (KIP-848). */
export function consumerGroupDescribe(broker: ApiBroker): ApiHandler<'consumerGroupDescribe'> {
  return apiHandler('consumerGroupDescribe', ({ groupIds, includeAuthorizedOperations }, context, reply) => {
    const requests = groupIds.map((groupId) => ({ groupId }));
    submitToGroups(broker, 'describeConsumerGroup', requests, context, (results) => {
      const groups = results.map((result, i) => {
        if (typeof result !== 'number') return withGroupOperations(result, includeAuthorizedOperations);
        const empty = { groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };
        const { meaning: errorMessage } = errorInfo(result);
        return { errorCode: result, errorMessage, groupId: groupIds[i]!, ...empty };
      });
      reply({ throttleTimeMs: 0, groups });
    });
  });
}
