import { Errors } from '@moldau/core';
import { AclResource, OPERATIONS_OF } from '@moldau/security';

/** Without access control everybody may do everything (KIP-430). With it, the rule of the API puts in the client's own. */
export const allOperations = {
  topic: OPERATIONS_OF[AclResource.TOPIC]!,
  group: OPERATIONS_OF[AclResource.GROUP]!,
  cluster: OPERATIONS_OF[AclResource.CLUSTER]!,
} as const;

/** For an answer about a group; of one that there is not nothing is told. */
export function groupOperations(errorCode: number, isRequested: boolean): { readonly authorizedOperations?: number } {
  return isRequested && errorCode === Errors.NONE ? { authorizedOperations: allOperations.group } : {};
}
