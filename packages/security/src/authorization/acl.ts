// The ACL model, with Kafka's numeric codes.
import { hostRange } from './client-host.ts';

export const Operation = {
  ANY: 1,
  ALL: 2,
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
  CREATE_TOKENS: 13,
  DESCRIBE_TOKENS: 14,
  TWO_PHASE_COMMIT: 15,
} as const;

export const AclResource = {
  ANY: 1,
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const;

/** MATCH is valid only in filters. It finds all ACLs that apply to a name. */
export const Pattern = { ANY: 1, MATCH: 2, LITERAL: 3, PREFIXED: 4 } as const;

export const Permission = { ANY: 1, DENY: 2, ALLOW: 3 } as const;

/** The only valid name of the CLUSTER resource. */
export const CLUSTER_NAME = 'kafka-cluster';
/** As a literal resource name or a host, it matches everything. */
export const WILDCARD = '*';
export const EVERY_PRINCIPAL = 'User:*';

/** One ACL binding. */
export interface AclEntry {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

/** Null and ANY match everything. */
export interface AclFilter {
  readonly resourceType: number;
  readonly resourceName: string | null;
  readonly patternType: number;
  readonly principal: string | null;
  readonly host: string | null;
  readonly operation: number;
  readonly permissionType: number;
}

export const ANY_ACL: AclFilter = {
  resourceType: AclResource.ANY,
  resourceName: null,
  patternType: Pattern.ANY,
  principal: null,
  host: null,
  operation: Operation.ANY,
  permissionType: Permission.ANY,
};

type Words = Readonly<Record<string, number>>;

const ANY = 1;
/**
 * A denial truncates the resource name to this length, because a response repeats the message for each partition. No
 * valid topic name is longer.
 */
const NAME_IN_MESSAGE_MAX = 249;

/** Returns the name of a code, such as `READ` for operation 3, or `UNKNOWN`. */
export function wordOf(words: Words, number: number): string {
  return Object.keys(words).find((word) => words[word] === number) ?? 'UNKNOWN';
}

/** Returns the code of a name in any spelling: `DESCRIBE_CONFIGS`, `DescribeConfigs` or `describe-configs`. */
export function numberOf(words: Words, word: string): number | undefined {
  const bare = (text: string) => text.replace(/[-_]/g, '').toUpperCase();
  return Object.entries(words).find(([known]) => bare(known) === bare(word))?.[1];
}

/** Describes a resource for a message: `topic web`, `the cluster`. */
function resourceText(type: number, name: string): string {
  if (type === AclResource.CLUSTER) return 'the cluster';
  return `${wordOf(AclResource, type).toLowerCase().replace('_', ' ')} ${name}`;
}

/** The error message of a denied request. It does not reveal whether the resource exists. */
export function denialMessage(principal: string, operation: number, type: number, name: string): string {
  return `${principal} needs ${wordOf(Operation, operation)} on ${resourceText(type, name.slice(0, NAME_IN_MESSAGE_MAX))}`;
}

/** Formats an ACL as Kafka's audit log does. */
export function entryText(entry: AclEntry): string {
  const fields = [
    `resourceType=${wordOf(AclResource, entry.resourceType)}`,
    `resourceName=${entry.resourceName}`,
    `patternType=${wordOf(Pattern, entry.patternType)}`,
    `principal=${entry.principal}`,
    `host=${entry.host}`,
    `operation=${wordOf(Operation, entry.operation)}`,
    `permissionType=${wordOf(Permission, entry.permissionType)}`,
  ];
  return `StandardAcl[${fields.join(', ')}]`;
}

/** Returns a key that is equal exactly for identical ACLs. */
export function entryKey(entry: AclEntry): string {
  const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = entry;
  return JSON.stringify([resourceType, resourceName, patternType, principal, host, operation, permissionType]);
}

/** Returns why the ACL is invalid, or undefined. */
export function entryFault(entry: AclEntry): string | undefined {
  const { resourceType, resourceName, patternType, principal, host } = entry;
  const unknown = unknownNumber(entry, [ANY]);
  if (unknown !== undefined) return unknown;
  if (patternType === Pattern.MATCH)
    return 'MATCH is valid only in filters; the pattern of an ACL is LITERAL or PREFIXED';
  if (resourceName === '') return `an ACL needs a resource name; ${WILDCARD} matches all`;
  if (resourceType === AclResource.CLUSTER && resourceName !== CLUSTER_NAME)
    return `the cluster is named ${CLUSTER_NAME} in an ACL, not '${resourceName}'`;
  if (!principal.includes(':')) return `the principal '${principal}' has no type; write User:${principal}`;
  if (host.includes('/') && hostRange(host) === undefined)
    return `the host '${host}' is not a valid CIDR range, such as 10.0.0.0/8 or 2001:db8::/32`;
  return undefined;
}

/** Returns why the filter is invalid, or undefined. */
export function filterFault(filter: AclFilter): string | undefined {
  return unknownNumber(filter, []);
}

function unknownNumber(given: AclFilter, excluded: readonly number[]): string | undefined {
  const fields = [
    ['resource type', AclResource, given.resourceType],
    ['pattern', Pattern, given.patternType],
    ['operation', Operation, given.operation],
    ['permission', Permission, given.permissionType],
  ] as const;
  for (const [field, words, number] of fields) {
    const known = Object.entries(words).filter(([, other]) => !excluded.includes(other));
    if (known.some(([, other]) => other === number)) continue;
    return `the ${field} ${wordOf(words, number)} (${number}) is not one of ${known.map(([word]) => word).join(', ')}`;
  }
  return undefined;
}

export function matchesFilter(filter: AclFilter, entry: AclEntry): boolean {
  const matches = (wanted: number, given: number) => wanted === ANY || wanted === given;
  return (
    matches(filter.resourceType, entry.resourceType) &&
    matches(filter.operation, entry.operation) &&
    matches(filter.permissionType, entry.permissionType) &&
    (filter.principal === null || filter.principal === entry.principal) &&
    (filter.host === null || filter.host === entry.host) &&
    matchesName(filter, entry)
  );
}

function matchesName({ resourceName: name, patternType }: AclFilter, entry: AclEntry): boolean {
  if (patternType !== Pattern.MATCH) {
    const hasPattern = patternType === Pattern.ANY || patternType === entry.patternType;
    return hasPattern && (name === null || name === entry.resourceName);
  }
  if (name === null) return true;
  if (entry.patternType === Pattern.PREFIXED) return name.startsWith(entry.resourceName);
  return entry.resourceName === name || entry.resourceName === WILDCARD;
}
