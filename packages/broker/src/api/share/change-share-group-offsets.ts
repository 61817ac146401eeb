import { Errors } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import { retryBriefly } from '../../requests/retry-briefly.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToShareGroup } from './submit-to-share-group.ts';

// Both handlers wait a moment for dead letters that are still being written, and that the change would drop.

/** Resets an empty share group to the given offsets, and forgets its unfinished records there. */
export function alterShareGroupOffsets(broker: ApiBroker): ApiHandler<'alterShareGroupOffsets'> {
  return apiHandler('alterShareGroupOffsets', (request, context, reply) =>
    retryBriefly(broker.scheduler, context, (again) =>
      submitToShareGroup(broker, 'alterShareGroupOffsets', request, context, unlessWaiting(again, reply), (error) =>
        reply({ throttleTimeMs: 0, ...error, responses: [] }),
      ),
    ),
  );
}

/** Deletes the state that an empty share group has for some topics. */
export function deleteShareGroupOffsets(broker: ApiBroker): ApiHandler<'deleteShareGroupOffsets'> {
  return apiHandler('deleteShareGroupOffsets', (request, context, reply) =>
    retryBriefly(broker.scheduler, context, (again) =>
      submitToShareGroup(broker, 'deleteShareGroupOffsets', request, context, unlessWaiting(again, reply), (error) =>
        reply({ throttleTimeMs: 0, ...error, responses: [] }),
      ),
    ),
  );
}

function unlessWaiting<Response extends { readonly errorCode: number }>(
  again: () => boolean,
  reply: (response: Response) => void,
): (response: Response) => void {
  return (response) => {
    if (response.errorCode !== Errors.POLICY_VIOLATION || !again()) reply(response);
  };
}
