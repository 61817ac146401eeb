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
  Permission,
  WILDCARD,
} from '@moldau/security';
import { MirrorError } from '../mirror-error.ts';
import { type MirrorHost, topicsOf } from '../mirror-host.ts';
import { matchingGroups } from '../sync/group-sync.ts';

type Resource = Pick<AclEntry, 'resourceType' | 'resourceName' | 'patternType'>;

const isTopic = ({ resourceType }: Resource) => resourceType === AclResource.TOPIC;
const isDeny = ({ permissionType }: Pick<AclEntry, 'permissionType'>) => permissionType === Permission.DENY;
const isWildcard = ({ patternType, resourceName }: Resource) =>
  patternType === Pattern.LITERAL && resourceName === WILDCARD;

/**
 * Returns the source's ACLs that apply to a topic or group of the mirror, with the topic names of this cluster. It adds
 * each Deny that limits one of them, or names a topic that the mirror would select, because that topic may come later.
 */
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
  const topicFilter = new NameFilter(mirror.topics, mirror.excludedTopics);
  const isMirrored = (resource: Resource) =>
    isTopic(resource)
      ? covers(resource, topics)
      : groupFilter.accepts(resource.resourceName) || covers(resource, groups);
  const candidates = resources.filter((resource) => isTopic(resource) || resource.resourceType === AclResource.GROUP);
  const mirrored = new Set(candidates.filter(isMirrored));
  const allowed = [...mirrored].filter(({ acls }) => !acls.every(isDeny));
  const needsDenial = (resource: Resource) =>
    (isTopic(resource) && topicFilter.accepts(resource.resourceName)) ||
    allowed.some((other) => overlap(resource, other));
  const acls = candidates.flatMap((found) => {
    const { acls: entries, ...resource } = found;
    const copied = mirrored.has(found) ? entries : entries.filter((entry) => isDeny(entry) && needsDenial(resource));
    const local = isTopic(resource) ? withPrefix(resource, mirror.prefix) : resource;
    return copied.map((entry) => aclInWords({ ...local, ...entry }));
  });
  const keyOf = (acl: Acl) => [acl.resourceType, acl.resourceName, acl.principal, acl.operation].join('\0');
  return acls.sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
}

function covers({ resourceName, patternType }: Resource, names: ReadonlySet<string>): boolean {
  if (patternType === Pattern.PREFIXED) return names.values().some((name) => name.startsWith(resourceName));
  return resourceName === WILDCARD ? names.size > 0 : names.has(resourceName);
}

/** Whether some name matches both patterns. */
function overlap(one: Resource, other: Resource): boolean {
  if (one.resourceType !== other.resourceType) return false;
  return covers(one, new Set([other.resourceName])) || covers(other, new Set([one.resourceName]));
}

function withPrefix(resource: Resource, prefix: string): Resource {
  if (isWildcard(resource) && prefix !== '')
    return { ...resource, patternType: Pattern.PREFIXED, resourceName: prefix };
  return { ...resource, resourceName: prefix + resource.resourceName };
}
