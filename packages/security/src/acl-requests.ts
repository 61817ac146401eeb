import type { AclFilter } from './authorization/acl.ts';

/** The sentence of error 54. */
export const NO_AUTHORIZER = 'this cluster checks no rights: set authorizer.class.name=moldau on every node';

/** A filter by the names that it has in DescribeAcls and DeleteAcls. */
export interface RequestFilter {
  readonly resourceTypeFilter: number;
  readonly resourceNameFilter: string | null;
  readonly patternTypeFilter: number;
  readonly principalFilter: string | null;
  readonly hostFilter: string | null;
  readonly operation: number;
  readonly permissionType: number;
}

export function filterOfRequest(asked: RequestFilter): AclFilter {
  return {
    resourceType: asked.resourceTypeFilter,
    resourceName: asked.resourceNameFilter,
    patternType: asked.patternTypeFilter,
    principal: asked.principalFilter,
    host: asked.hostFilter,
    operation: asked.operation,
    permissionType: asked.permissionType,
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
