import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToShareGroup } from './submit-to-share-group.ts';

/** Handles joins, heartbeats, assignments and leaves of share groups (KIP-932). */
export function shareGroupHeartbeat(broker: ApiBroker): ApiHandler<'shareGroupHeartbeat'> {
  return apiHandler('shareGroupHeartbeat', (request, context, reply) =>
    submitToShareGroup(broker, 'shareGroupHeartbeat', request, context, reply, (error) =>
      reply({ throttleTimeMs: 0, ...error, memberEpoch: 0, heartbeatIntervalMs: 0 }),
    ),
  );
}
