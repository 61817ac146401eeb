// Converts ACLs between Kafka's numeric codes and the names that the SDK, the command line and JSON use.
import { invalidCall, nearestName } from '@moldau/core';
import {
  type AclEntry,
  type AclFilter,
  AclResource,
  CLUSTER_NAME,
  numberOf,
  Operation,
  Pattern,
  Permission,
  WILDCARD,
  wordOf,
} from './authorization/acl.ts';

/** An access control entry: it allows or denies one operation on a resource. */
export interface Acl {
  /** `allow` or `deny`. */
  readonly permission: string;
  /** For example `User:alice` or `Role:ops`. `User:*` matches every principal. */
  readonly principal: string;
  /** The client's IP address, or `*` for any host. */
  readonly host: string;
  /** For example `read` or `describe-configs`. */
  readonly operation: string;
  /** `topic`, `group`, `cluster`, `transactional-id`, `delegation-token` or `user`. */
  readonly resourceType: string;
  /** The resource name, or `*` for all resources of the type. */
  readonly resourceName: string;
  /** `literal` or `prefixed`. A filter also accepts `match`, which finds all ACLs that apply to the name. */
  readonly pattern: string;
}

/** An ACL filter. An omitted field matches everything. */
export type AclFilterWords = { readonly [Field in keyof Acl]?: Acl[Field] | undefined };

/** An ACL to create. The defaults are `allow`, any host and `literal`. The cluster resource needs no name. */
export type NewAcl = Pick<Acl, 'principal' | 'operation' | 'resourceType'> & AclFilterWords;

type Words = Readonly<Record<string, number>>;

export function aclInWords(entry: AclEntry): Acl {
  return {
    permission: toKebabCase(wordOf(Permission, entry.permissionType)),
    principal: entry.principal,
    host: entry.host,
    operation: toKebabCase(wordOf(Operation, entry.operation)),
    resourceType: toKebabCase(wordOf(AclResource, entry.resourceType)),
    resourceName: entry.resourceName,
    pattern: toKebabCase(wordOf(Pattern, entry.patternType)),
  };
}

/** Throws INVALID_REQUEST for an unknown name. Use `entryFault` to validate the resulting ACL. */
export function aclFromWords(acl: NewAcl): AclEntry {
  const { permission = 'allow', principal = '', host = WILDCARD, pattern = 'literal' } = acl;
  const resourceType = numberFor('resource type', AclResource, acl.resourceType ?? '');
  return {
    resourceType,
    resourceName: acl.resourceName ?? (resourceType === AclResource.CLUSTER ? CLUSTER_NAME : ''),
    patternType: numberFor('pattern', Pattern, pattern),
    principal,
    host,
    operation: numberFor('operation', Operation, acl.operation ?? ''),
    permissionType: numberFor('permission', Permission, permission),
  };
}

/** Throws INVALID_REQUEST for an unknown name, and for an empty field, which may come from an unset variable. */
export function filterFromWords(filter: AclFilterWords): AclFilter {
  const { resourceType = 'any', pattern = 'any', operation = 'any', permission = 'any' } = filter;
  const [empty] = Object.entries(filter).find(([, word]) => word === '' || word === null) ?? [];
  if (empty !== undefined)
    throw invalidCall(`the ${empty} of a filter is empty`, {
      hint: 'leave it out to match all',
    });
  return {
    resourceType: numberFor('resource type', AclResource, resourceType),
    resourceName: filter.resourceName ?? null,
    patternType: numberFor('pattern', Pattern, pattern),
    principal: filter.principal ?? null,
    host: filter.host ?? null,
    operation: numberFor('operation', Operation, operation),
    permissionType: numberFor('permission', Permission, permission),
  };
}

/** Returns an error with a suggestion if `word` is not one of `words`, or undefined. */
export function wordFault(what: string, words: Words, word: string): string | undefined {
  if (numberOf(words, word) !== undefined) return undefined;
  const known = Object.keys(words)
    .map(toKebabCase)
    .filter((other) => other !== 'any');
  const nearest = nearestName(toKebabCase(word), known);
  return `there is no ${what} '${word}'; ${nearest ? `did you mean ${nearest}?` : `there are ${known.join(', ')}`}`;
}

function numberFor(what: string, words: Words, word: string): number {
  const fault = wordFault(what, words, word);
  if (fault !== undefined) throw invalidCall(fault);
  return numberOf(words, word)!;
}

function toKebabCase(word: string): string {
  return word.toLowerCase().replaceAll('_', '-');
}
