import { subjectKey } from '@moldau/core';
import type { Acl } from '@moldau/security';
import { hostProblem, resourceProblem } from '../findings/unmatchable.ts';

/**
 * The ACLs that do not apply to a request and were probably meant to: their principal is spelled differently or is in a list, or
 * their host or topic can match nothing. `principals` are the principal of the request and its roles.
 */
export function nearMatches(acls: readonly Acl[], request: Acl, principals: readonly string[]): Acl[] {
  const keys = new Set(principals.flatMap(principalKeys));
  return acls.filter((acl) => {
    const isSamePrincipal = acl.principal === 'User:*' || principals.includes(acl.principal);
    const coversName = covers(acl, request.resourceName);
    if (acl.resourceType !== request.resourceType) return false;
    if (isSamePrincipal && coversName) return hostProblem(acl.host) !== undefined;
    const isNearPrincipal = isSamePrincipal || principalKeys(acl.principal).some((key) => keys.has(key));
    return isNearPrincipal && (coversName || isNearName(acl, request.resourceName));
  });
}

function covers({ pattern, resourceName }: Acl, name: string): boolean {
  return pattern === 'prefixed' ? name.startsWith(resourceName) : resourceName === name || resourceName === '*';
}

function isNearName(acl: Acl, name: string): boolean {
  if (acl.resourceType === 'topic' && resourceProblem(acl) === undefined) return false;
  return wordsOf(acl.resourceName).some((word) =>
    word.endsWith('*') ? name.startsWith(word.slice(0, -1)) : word === name,
  );
}

/** Normalizes a principal by dropping its type, letter case and white space. A list yields one key per name. */
function principalKeys(principal: string): string[] {
  const names = principal.split(/(?:^|[,;\s])(?:User|Role|Group):/i).flatMap((name) => name.trim() || []);
  return names.flatMap((name) => subjectKey(name) ?? wordsOf(name.toLowerCase()));
}

function wordsOf(list: string): string[] {
  return list.split(/[,;]/).flatMap((word) => word.replace(/[\p{Cc}\p{Cf}"']/gu, '').trim() || []);
}
