import { Errors, NameFilter } from '@moldau/core';
import { brokerError } from '@moldau/kafka-client';
import type { Mirror } from '@moldau/metadata';
import {
  type Acl,
  type AclEntry,
  AclResource,
  ANY_ACL,
  aclInWords,
  filterToRequest,
  Pattern,
  WILDCARD,
} from '@moldau/security';
import { MirrorError } from '../mirror-error.ts';
import { type MirrorHost, topicsOf } from '../mirror-host.ts';
import { matchingGroups } from '../sync/group-sync.ts';

type Resource = Pick<AclEntry, 'resourceType' | 'resourceName' | 'patternType'>;

/** Returns the source's ACLs that apply to a topic or group of the mirror, with the topic names of this cluster. */
export async function sourceAcls({ sources, image }: MirrorHost, mirror: Mirror): Promise<Acl[]> {
  const client = await sources.shared(mirror);
  const { errorCode, errorMessage, resources } = await client.request('describeAcls', filterToRequest(ANY_ACL));
  if (errorCode === Errors.SECURITY_DISABLED) return [];
  if (errorCode === Errors.CLUSTER_AUTHORIZATION_FAILED)
    throw new MirrorError(Errors.INVALID_CONFIG, 'the source denies Describe on the cluster, which listing ACLs needs');
  if (errorCode !== Errors.NONE) throw brokerError(errorCode, 'cannot list the ACLs', errorMessage);
  const topics = new Set(topicsOf(image, mirror.name).map(({ sourceName }) => sourceName));
  const groups = new Set((await matchingGroups(client, mirror, true)).groups.map(({ groupId }) => groupId));
  const groupFilter = new NameFilter(mirror.groups, mirror.excludedGroups);
  const localResource = (resource: Resource): Resource | undefined => {
    const { resourceType, resourceName } = resource;
    if (resourceType === AclResource.TOPIC && covers(resource, topics)) return withPrefix(resource, mirror.prefix);
    const isGroup = resourceType === AclResource.GROUP;
    return isGroup && (groupFilter.accepts(resourceName) || covers(resource, groups)) ? resource : undefined;
  };
  const acls = resources.flatMap(({ acls: entries, ...resource }) => {
    const local = localResource(resource);
    return local === undefined ? [] : entries.map((entry) => aclInWords({ ...local, ...entry }));
  });
  const keyOf = (acl: Acl) => [acl.resourceType, acl.resourceName, acl.principal, acl.operation].join('\0');
  return acls.sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
}

function covers({ resourceName, patternType }: Resource, names: ReadonlySet<string>): boolean {
  if (patternType === Pattern.PREFIXED) return names.values().some((name) => name.startsWith(resourceName));
  return resourceName === WILDCARD ? names.size > 0 : names.has(resourceName);
}

function withPrefix(resource: Resource, prefix: string): Resource {
  const isWildcard = resource.patternType === Pattern.LITERAL && resource.resourceName === WILDCARD;
  if (isWildcard && prefix !== '') return { ...resource, patternType: Pattern.PREFIXED, resourceName: prefix };
  return { ...resource, resourceName: prefix + resource.resourceName };
}
