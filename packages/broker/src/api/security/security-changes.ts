import { Errors } from '@moldau/core';
import type { ApiHandler, RequestError } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { forwarded } from '../forward-to-controller.ts';

/**
 * The handlers that forward changes of ACLs, quotas and credentials to the controller. Each callback builds the error
 * response for when forwarding fails.
 */
export function securityChanges(broker: ApiBroker): ApiHandler[] {
  /** Reports INVALID_REQUEST for a whole request as an outdated controller. Newer ones reject only single items. */
  const toClientError = (error: RequestError): RequestError => {
    if (error.errorCode !== Errors.INVALID_REQUEST) return error;
    const errorMessage = `an earlier version on node ${broker.quorum.status().leader}, the active controller, cannot read users, ACLs or quotas: upgrade first`;
    return { errorCode: Errors.UNSUPPORTED_VERSION, errorMessage };
  };
  const handlers = [
    forwarded(broker, 'createAcls', ({ creations }, error) => ({
      throttleTimeMs: 0,
      results: creations.map(() => toClientError(error)),
    })),
    forwarded(broker, 'deleteAcls', ({ filters }, error) => ({
      throttleTimeMs: 0,
      filterResults: filters.map(() => ({ ...toClientError(error), matchingAcls: [] })),
    })),
    forwarded(broker, 'alterClientQuotas', ({ entries }, error) => ({
      throttleTimeMs: 0,
      entries: entries.map(({ entity }) => ({ ...toClientError(error), entity })),
    })),
    forwarded(broker, 'alterUserScramCredentials', ({ deletions, upsertions }, error) => {
      const users = new Set([...deletions, ...upsertions].map(({ name }) => name));
      return { throttleTimeMs: 0, results: Array.from(users, (user) => ({ user, ...toClientError(error) })) };
    }),
  ];
  return handlers as unknown as ApiHandler[];
}
