import { distinctIds } from '@moldau/coordinator';
import { type ShareError, shareError } from '@moldau/share';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroups } from '../groups/group-calls.ts';
import { NO_GROUP } from '../groups/group-rules.ts';
import { withGroupOperations } from '../security/authorized-operations.ts';
import { sharesDisabled } from './submit-to-share-group.ts';

/** Describes the state, members and assignments of share groups. */
export function shareGroupDescribe(broker: ApiBroker): ApiHandler<'shareGroupDescribe'> {
  return apiHandler('shareGroupDescribe', (request, context, reply) => {
    const { includeAuthorizedOperations } = request;
    // A repeated group would multiply the size of the response.
    const groupIds = distinctIds(request.groupIds);
    const failed = (groupId: string, error: ShareError) => ({ groupId, ...error, ...NO_GROUP });
    const disabled = sharesDisabled(broker);
    if (disabled) return reply({ throttleTimeMs: 0, groups: groupIds.map((groupId) => failed(groupId, disabled)) });
    const requests = groupIds.map((groupId) => ({ groupId }));
    submitToGroups(broker, 'describeShareGroup', requests, context, (results) => {
      const groups = results.map((result, i) =>
        typeof result === 'number'
          ? failed(groupIds[i]!, shareError(result))
          : withGroupOperations(result, includeAuthorizedOperations),
      );
      reply({ throttleTimeMs: 0, groups });
    });
  });
}
