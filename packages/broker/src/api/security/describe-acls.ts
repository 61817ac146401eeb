import { Errors } from '@moldau/core';
import { filterFault, filterOfRequest, NO_AUTHORIZER } from '@moldau/security';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** Returns the ACLs in this broker's image that match a filter. */
export function describeAcls({ image, configuration }: ApiBroker): ApiHandler<'describeAcls'> {
  return apiHandler('describeAcls', (request, _context, reply) => {
    const reject = (errorCode: number, errorMessage: string) =>
      reply({ throttleTimeMs: 0, errorCode, errorMessage, resources: [] });
    if (!configuration['authorizer.class.name']) return reject(Errors.SECURITY_DISABLED, NO_AUTHORIZER);
    const filter = filterOfRequest(request);
    const problem = filterFault(filter);
    if (problem !== undefined) return reject(Errors.INVALID_REQUEST, problem);
    const entries = image.acls.matching(filter).map(([, entry]) => entry);
    const byResource = Map.groupBy(entries, (one) => `${one.resourceType} ${one.patternType} ${one.resourceName}`);
    const resources = Array.from(byResource.values(), (acls) => {
      const { resourceType, resourceName, patternType } = acls[0]!;
      return { resourceType, resourceName, patternType, acls };
    });
    reply({ throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: '', resources });
  });
}
