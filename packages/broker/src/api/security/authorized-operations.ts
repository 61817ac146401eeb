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

/** Adds the authorized operations to a group's description if the client requested them and the group has no error. */
export function withGroupOperations<Group extends { readonly errorCode: number }>(
  group: Group,
  isRequested: boolean,
): Group {
  return isRequested && group.errorCode === Errors.NONE
    ? { ...group, authorizedOperations: allOperations.group }
    : group;
}
