import type { AccessExplanation, Cluster, Role } from '@moldau/client';
import { listOf, MoldauError, principalProblem, userNameDoubt } from '@moldau/core';
import { type Acl, aclFromWords, aclInWords, type NewAcl } from '@moldau/security';
import type { UserList } from '../shapes/index.ts';
import { printable } from '../text/printable.ts';
import { shellWord } from '../text/shell-word.ts';
import { nearMatches } from './near-matches.ts';

/** Lists the roles in effect. Until `role.members` is set dynamically, those are the ones in the brokers' files. */
export async function listRoles({ admin }: Cluster): Promise<Role[]> {
  const dynamic = await admin.listRoles();
  if (dynamic.length > 0) return dynamic;
  const { brokers } = await admin.metadata({ topics: [] });
  const found = new AbortController();
  const described = brokers
    .filter(({ state }) => state === 'active')
    .map(({ id }) => admin.describeConfigs([{ type: 'broker', name: String(id) }], { signal: found.signal }));
  const [broker] =
    described.length === 0 ? [] : await Promise.any(described).catch(({ errors }) => Promise.reject(errors[0]));
  found.abort();
  if (broker?.error !== undefined) throw broker.error;
  const pairs = listOf(broker?.entries.find(({ name }) => name === 'role.members')?.value ?? '').toSorted();
  return Array.from(
    Map.groupBy(pairs, (pair) => pair.split(':')[0]!),
    ([name, its]) => ({ name, members: its.map((pair) => pair.slice(name.length + 1)) }),
  );
}

/** Lists the SCRAM users. Roles are a cluster setting, so they are null for a caller that may not describe configs. */
export async function listUsers(cluster: Cluster): Promise<UserList> {
  const listed = await cluster.admin.listUsers();
  const roles = await listRoles(cluster).catch((error) => {
    if (error instanceof MoldauError && error.error === 'CLUSTER_AUTHORIZATION_FAILED') return undefined;
    throw error;
  });
  const users = listed.map((user) => ({
    ...user,
    roles: roles?.filter(({ members }) => members.includes(user.name)).map(({ name }) => name) ?? null,
  }));
  return { users };
}

export interface ExplainedAccess extends AccessExplanation {
  /** The command that would change the decision. */
  readonly change: string | null;
  /** ACLs that do not apply to the request but were probably meant to. Omitted if there are none. */
  readonly nearMatches?: readonly Acl[];
  /** Explains why the principal in the request probably matches no client. */
  readonly warning?: string;
}

export async function explainAccess(
  cluster: Cluster,
  query: Omit<NewAcl, 'permission' | 'pattern'>,
): Promise<ExplainedAccess> {
  const explanation = await cluster.admin.explainAccess(query);
  const request = aclInWords(aclFromWords(query));
  const { principal, resourceType } = request;
  const acls = explanation.rule === 'NoAuthorizer' ? [] : await cluster.admin.listAcls({ resourceType });
  const near = nearMatches(acls, request, explanation.principals);
  const warning = principalProblem(principal) ?? userNameDoubt(principal.slice(principal.indexOf(':') + 1));
  return {
    ...explanation,
    change: commandToChange(explanation, request),
    ...(near.length > 0 && { nearMatches: near }),
    ...(warning !== undefined && { warning: printable(`principal '${principal}' may match no client: ${warning}`) }),
  };
}

/** Returns the command that would reverse the decision, or null if ACLs do not affect it. */
function commandToChange({ allowed, rule, entry }: AccessExplanation, requested: Acl): string | null {
  if (rule === 'SuperUser' || rule === 'NoAuthorizer') return null;
  // To deny, add a deny ACL, because other principals may rely on the allow ACL. To allow, remove the matching deny ACL
  // if there is one, because it overrides every allow ACL.
  if (allowed) return `moldau acls add ${aclAsOptions({ ...requested, permission: 'deny' })}`;
  return entry === null ? `moldau acls add ${aclAsOptions(requested)}` : `moldau acls remove ${aclAsOptions(entry)}`;
}

/** Returns the shell-quoted `moldau acls` options that identify exactly this ACL. */
export function aclAsOptions(acl: Acl): string {
  const resource = acl.resourceType === 'cluster' ? ['--cluster'] : [`--${acl.resourceType}`, acl.resourceName];
  return [
    ...[`--${acl.permission}`, acl.principal, '--operation', acl.operation, ...resource],
    ...(acl.pattern === 'prefixed' ? ['--prefixed'] : []),
    ...(acl.host === '*' ? [] : ['--host', acl.host]),
  ]
    .map(shellWord)
    .join(' ');
}
