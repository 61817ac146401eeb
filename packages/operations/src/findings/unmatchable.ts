// Detects ACLs and quotas that no request can match. Kafka's APIs accept them, so the CLI and the console check before
// adding one.
import { hasWildcard, isPrincipalList, principalProblem, strayCharacters, userNameDoubt } from '@moldau/core';
import { topicNameError } from '@moldau/metadata';
import { type Acl, aclFromWords, canMatchHost, OPERATIONS_OF, Operation, type QuotaEntity } from '@moldau/security';
import { printable } from '../text/printable.ts';

/** Explains why an ACL can match no request and how to fix it. Returns undefined if it can match. */
export function aclProblem(acl: Acl): string | undefined {
  return problemOfPrincipal(acl.principal) ?? hostProblem(acl.host) ?? resourceProblem(acl);
}

/** Returns a warning for an ACL that is valid but probably does not match what its author intended. */
export function aclWarning(acl: Acl): string | undefined {
  const { principal, resourceType, resourceName } = acl;
  const ofOperation = acl.permission === 'deny' ? operationProblem(acl) : undefined;
  if (ofOperation !== undefined) return `${ofOperation}, so this ACL denies nothing`;
  const ofPrincipal = userNameDoubt(principal.slice(principal.indexOf(':') + 1));
  if (ofPrincipal !== undefined) return printable(`principal '${principal}' may match no client: ${ofPrincipal}`);
  // Groups and transactional ids can have any name, so an odd name is only a warning.
  const ofName =
    strayCharacters(resourceName) ??
    (resourceName.includes(',') ? 'it is one name, not a list' : undefined) ??
    (/.\*|\*./.test(resourceName) ? 'a * within a name is not a wildcard; use a prefixed ACL' : undefined);
  return ofName && printable(`${resourceType} '${resourceName}' may match nothing: ${ofName}`);
}

/** Returns a message if the ACL's operation does not exist for its resource type. */
export function operationProblem(acl: Acl): string | undefined {
  const { resourceType, operation } = aclFromWords(acl);
  const exists = operation === Operation.ALL || ((OPERATIONS_OF[resourceType] ?? 0) & (1 << operation)) !== 0;
  return exists ? undefined : `a ${acl.resourceType} has no operation ${acl.operation}`;
}

/** Returns the distinct warnings for these ACLs. */
export function aclWarnings(acls: readonly Acl[]): string[] {
  return [...new Set(acls.flatMap((acl) => aclWarning(acl) ?? []))];
}

/** Explains why a quota can apply to no client and how to fix it. Returns undefined if it can apply. */
export function quotaProblem({ user, clientId }: QuotaEntity): string | undefined {
  const ofUser = user && (quotaNameProblem(user, '--default-user') ?? typedUserProblem(user));
  if (ofUser) return printable(`user '${user}' matches no client: ${ofUser}`);
  const ofClient = clientId && quotaNameProblem(clientId, '--default-client');
  return ofClient ? printable(`client id '${clientId}' matches no client: ${ofClient}`) : undefined;
}

export function quotaWarning({ user, clientId }: QuotaEntity): string | undefined {
  const ofUser = user && userNameDoubt(user);
  if (ofUser) return printable(`user '${user}' may match no client: ${ofUser}`);
  if (!clientId?.includes(',')) return undefined;
  return printable(`client id '${clientId}' may match no client: it is one name, not a list`);
}

function problemOfPrincipal(principal: string): string | undefined {
  const problem = principalProblem(principal);
  const remedy = isPrincipalList(principal) ? '; repeat the option, for one ACL per principal' : '';
  return problem && printable(`principal '${principal}' matches no client: ${problem}${remedy}`);
}

export function hostProblem(host: string): string | undefined {
  if (canMatchHost(host)) return undefined;
  const remedy = /.[,;\s]./.test(host) ? '; repeat the option, for one ACL per host' : '';
  return printable(
    `host '${host}' matches no client: write *, the IP address of a client, or a CIDR range such as 10.0.0.0/8${remedy}`,
  );
}

export function resourceProblem({ resourceType, resourceName: name, pattern }: Acl): string | undefined {
  const isPrefix = pattern === 'prefixed';
  if (name === '*')
    return isPrefix ? `the prefix * matches no ${resourceType}: the literal name * matches all` : undefined;
  if (resourceType !== 'topic') return undefined;
  // A prefix such as '.' is not a valid topic name, but a valid name can start with it.
  const error = topicNameError(name) && topicNameError(isPrefix ? `${name}x` : name);
  const ofList = /.[,;\s]./.test(name) ? '; repeat the option, for one ACL per topic' : '';
  const remedy = name.includes('*') ? '; for a prefix use a prefixed ACL, without the *' : ofList;
  return error && printable(`'${name}' matches no topic: ${error}${remedy}`);
}

function quotaNameProblem(name: string, defaultOption: string): string | undefined {
  if (hasWildcard(name) || name === '<default>')
    return `quotas have no wildcards; the default quota (${defaultOption}) applies to each one without a quota of its own`;
  return strayCharacters(name);
}

function typedUserProblem(user: string): string | undefined {
  const isTyped = /^(?:User|Role|Group):/.test(user) || isPrincipalList(user);
  return isTyped ? 'a quota names one user, without a type such as User:' : undefined;
}
