import type { AccessExplanation, Cluster } from '@moldau/client';
import { MoldauError, principalProblem, userNameDoubt } from '@moldau/core';
import { type Acl, aclFromWords, aclInWords, type NewAcl } from '@moldau/security';
import type { UserList } from '../shapes/index.ts';
import { printable } from '../words/printable.ts';
import { shellWord } from '../words/shell-word.ts';
import { nearMatches } from './near-matches.ts';

/** Roles are a setting of the cluster: who may not read those sees the users without them. */
export async function listUsers(cluster: Cluster): Promise<UserList> {
  const listed = await cluster.admin.listUsers();
  const roles = await cluster.admin.listRoles().catch((error) => {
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
  /** ACLs that do not apply and were probably meant to. Left out where there are none. */
  readonly nearMatches?: readonly Acl[];
  /** Why no client, or probably none, has the principal of the question. */
  readonly warning?: string;
}

export async function explainAccess(
  cluster: Cluster,
  question: Omit<NewAcl, 'permission' | 'pattern'>,
): Promise<ExplainedAccess> {
  const explanation = await cluster.admin.explainAccess(question);
  const request = aclInWords(aclFromWords(question));
  const { principal, resourceType } = request;
  const acls = explanation.rule === 'NoAuthorizer' ? [] : await cluster.admin.listAcls({ resourceType });
  const near = nearMatches(acls, request, explanation.principals);
  const doubt = principalProblem(principal) ?? userNameDoubt(principal.slice(principal.indexOf(':') + 1));
  return {
    ...explanation,
    change: commandToChange(explanation, request),
    ...(near.length > 0 && { nearMatches: near }),
    ...(doubt !== undefined && { warning: printable(`principal '${principal}' may match no client: ${doubt}`) }),
  };
}

/** Null where no entry has a say. */
function commandToChange({ allowed, rule, entry }: AccessExplanation, asked: Acl): string | null {
  if (rule === 'SuperUser' || rule === 'NoAuthorizer') return null;
  // An entry that allows may be somebody else's too; one that denies yields to nothing.
  if (allowed) return `moldau acls add ${aclAsOptions({ ...asked, permission: 'deny' })}`;
  return entry === null ? `moldau acls add ${aclAsOptions(asked)}` : `moldau acls remove ${aclAsOptions(entry)}`;
}

/** The options that name exactly this entry, for a shell. */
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
