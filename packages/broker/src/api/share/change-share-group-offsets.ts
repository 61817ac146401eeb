import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToShareGroup } from './submit-to-share-group.ts';

/** Resets an empty share group to the given offsets, and forgets its unfinished records there. */
export function alterShareGroupOffsets(broker: ApiBroker): ApiHandler<'alterShareGroupOffsets'> {
  return apiHandler('alterShareGroupOffsets', (request, context, reply) =>
    submitToShareGroup(broker, 'alterShareGroupOffsets', request, context, reply, (error) =>
      reply({ throttleTimeMs: 0, ...error, responses: [] }),
    ),
  );
}

/** Deletes the state that an empty share group has for some topics. */
export function deleteShareGroupOffsets(broker: ApiBroker): ApiHandler<'deleteShareGroupOffsets'> {
  return apiHandler('deleteShareGroupOffsets', (request, context, reply) =>
    submitToShareGroup(broker, 'deleteShareGroupOffsets', request, context, reply, (error) =>
      reply({ throttleTimeMs: 0, ...error, responses: [] }),
    ),
  );
}
