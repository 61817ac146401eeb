// Entries as people and JSON write them.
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

/** One line of the access control list, in words. */
export interface Acl {
  /** `allow` or `deny`. */
  readonly permission: string;
  /** As `User:alice` or `Role:ops`; `User:*` is everybody. */
  readonly principal: string;
  /** An address of the client, or `*`. */
  readonly host: string;
  /** As `read` or `describe-configs`. */
  readonly operation: string;
  /** `topic`, `group`, `cluster`, `transactional-id`, `delegation-token` or `user`. */
  readonly resourceType: string;
  /** `*` is every name. */
  readonly resourceName: string;
  /** `literal` or `prefixed`; in a filter also `match`, which finds whatever covers the name. */
  readonly pattern: string;
}

/** What is left out of a filter matches all. */
export type AclFilterWords = { readonly [Field in keyof Acl]?: Acl[Field] | undefined };

/** Unless it says otherwise an entry allows, from every host, one literal name. The cluster needs no name. */
export type NewAcl = Pick<Acl, 'principal' | 'operation' | 'resourceType'> & AclFilterWords;

type Words = Readonly<Record<string, number>>;

export function aclInWords(entry: AclEntry): Acl {
  return {
    permission: spelt(wordOf(Permission, entry.permissionType)),
    principal: entry.principal,
    host: entry.host,
    operation: spelt(wordOf(Operation, entry.operation)),
    resourceType: spelt(wordOf(AclResource, entry.resourceType)),
    resourceName: entry.resourceName,
    pattern: spelt(wordOf(Pattern, entry.patternType)),
  };
}

/** Throws INVALID_REQUEST for a word that is none. Whether they make an entry says `entryFault`. */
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

/** Throws INVALID_REQUEST for a word that is none. An empty one too: it may be a variable that was never set. */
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

/** Why this is none of the words, with the one that is most like it; or undefined. */
export function wordFault(what: string, words: Words, word: string): string | undefined {
  if (numberOf(words, word) !== undefined) return undefined;
  const known = Object.keys(words)
    .map(spelt)
    .filter((other) => other !== 'any');
  const nearest = nearestName(spelt(word), known);
  return `there is no ${what} '${word}'; ${nearest ? `did you mean ${nearest}?` : `there are ${known.join(', ')}`}`;
}

function numberFor(what: string, words: Words, word: string): number {
  const fault = wordFault(what, words, word);
  if (fault !== undefined) throw invalidCall(fault);
  return numberOf(words, word)!;
}

function spelt(word: string): string {
  return word.toLowerCase().replaceAll('_', '-');
}
