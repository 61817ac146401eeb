import { distinctIds, IdMap } from '@moldau/coordinator';
import { type ErrorCode, Errors, errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import { retryBriefly } from '../../requests/retry-briefly.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroups } from './group-calls.ts';

/**
 * Deletes groups that have no members, and their offsets. It waits a moment for the dead letters that a share group is
 * still writing. Only gRPC's request has `discardsDeadLetters`.
 */
export function deleteGroups(broker: ApiBroker): ApiHandler<'deleteGroups'> {
  return apiHandler('deleteGroups', (request, context, reply) => {
    const discardsDeadLetters = 'discardsDeadLetters' in request && request.discardsDeadLetters === true;
    const results = new IdMap<{ groupId: string; errorCode: ErrorCode; errorMessage: string | null }>();
    const groupIds = distinctIds(request.groupsNames);
    let pending = groupIds.map((groupId) => ({ groupId, discardsDeadLetters }));
    retryBriefly(broker.scheduler, context, (again) =>
      submitToGroups(broker, 'deleteGroup', pending, context, (outcomes) => {
        for (const [index, outcome] of outcomes.entries()) {
          const { groupId } = pending[index]!;
          const { errorCode, errorMessage = errorInfo(errorCode).meaning } =
            typeof outcome === 'number' ? { errorCode: outcome } : outcome;
          results.set(groupId, { groupId, errorCode, errorMessage: errorCode === Errors.NONE ? null : errorMessage });
        }
        pending = pending.filter(({ groupId }) => results.get(groupId)!.errorCode === Errors.POLICY_VIOLATION);
        if (pending.length > 0 && again()) return;
        reply({ throttleTimeMs: 0, results: groupIds.map((groupId) => results.get(groupId)!) });
      }),
    );
  });
}
