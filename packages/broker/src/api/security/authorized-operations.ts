import { Errors } from '@moldau/core';
import { AclResource, OPERATIONS_OF } from '@moldau/security';

/**
 * All operations of each resource type, which handlers report as authorized (KIP-430). If authorization is enabled, the
 * API's access rule narrows them to what the client may do.
 */
export const allOperations = {
  topic: OPERATIONS_OF[AclResource.TOPIC]!,
  group: OPERATIONS_OF[AclResource.GROUP]!,
  cluster: OPERATIONS_OF[AclResource.CLUSTER]!,
} as const;

/** Returns the authorized operations of a group if the client requested them and the group has no error. */
export function groupOperations(errorCode: number, isRequested: boolean): { readonly authorizedOperations?: number } {
  return isRequested && errorCode === Errors.NONE ? { authorizedOperations: allOperations.group } : {};
}
