import type { AclFilter } from './authorization/acl.ts';

/** The error message for SECURITY_DISABLED. */
export const NO_AUTHORIZER =
  'authorization is disabled in this cluster: set authorizer.class.name=moldau on every node';

/** An ACL filter with the field names of DescribeAcls and DeleteAcls. */
export interface RequestFilter {
  readonly resourceTypeFilter: number;
  readonly resourceNameFilter: string | null;
  readonly patternTypeFilter: number;
  readonly principalFilter: string | null;
  readonly hostFilter: string | null;
  readonly operation: number;
  readonly permissionType: number;
}

export function filterOfRequest(request: RequestFilter): AclFilter {
  return {
    resourceType: request.resourceTypeFilter,
    resourceName: request.resourceNameFilter,
    patternType: request.patternTypeFilter,
    principal: request.principalFilter,
    host: request.hostFilter,
    operation: request.operation,
    permissionType: request.permissionType,
  };
}

export function filterToRequest(filter: AclFilter): RequestFilter {
  return {
    resourceTypeFilter: filter.resourceType,
    resourceNameFilter: filter.resourceName,
    patternTypeFilter: filter.patternType,
    principalFilter: filter.principal,
    hostFilter: filter.host,
    operation: filter.operation,
    permissionType: filter.permissionType,
  };
}
