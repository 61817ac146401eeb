import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { groupOperations } from '../security/authorized-operations.ts';
import { askGroups } from './group-calls.ts';

/** State and members of classic groups. */
export function describeGroups(broker: ApiBroker): ApiHandler<'describeGroups'> {
  return apiHandler('describeGroups', ({ groups, includeAuthorizedOperations }, context, reply) => {
    const requests = groups.map((groupId) => ({ groupId }));
    askGroups(broker, 'describeGroup', requests, context, (answers) => {
      const described = answers.map((answer, i) => {
        if (typeof answer !== 'number')
          return { ...answer, ...groupOperations(answer.errorCode, includeAuthorizedOperations) };
        const nothing = { groupState: '', protocolType: '', protocolData: '', members: [] };
        return { errorCode: answer, groupId: groups[i]!, ...nothing };
      });
      reply({ groups: described });
    });
  });
}
