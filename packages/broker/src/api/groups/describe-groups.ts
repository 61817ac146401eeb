import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { withGroupOperations } from '../security/authorized-operations.ts';
import { submitToGroups } from './group-calls.ts';

/** Describes the state and members of classic groups. */
export function describeGroups(broker: ApiBroker): ApiHandler<'describeGroups'> {
  return apiHandler('describeGroups', ({ groups, includeAuthorizedOperations }, context, reply) => {
    const requests = groups.map((groupId) => ({ groupId }));
    submitToGroups(broker, 'describeGroup', requests, context, (results) => {
      const described = results.map((result, i) => {
        if (typeof result !== 'number') return withGroupOperations(result, includeAuthorizedOperations);
        const empty = { groupState: '', protocolType: '', protocolData: '', members: [] };
        return { errorCode: result, groupId: groups[i]!, ...empty };
      });
      reply({ groups: described });
    });
  });
}
