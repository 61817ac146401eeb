import type { AccessExplanation, Cluster } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { type Acl, aclFromWords, aclInWords, type NewAcl } from '@moldau/security';
import type { UserList } from '../shapes/index.ts';
import { shellWord } from '../words/shell-word.ts';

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

/** With the command that would change the verdict. */
export async function explainAccess(
  cluster: Cluster,
  question: Omit<NewAcl, 'permission' | 'pattern'>,
): Promise<AccessExplanation & { readonly change: string | null }> {
  const explanation = await cluster.admin.explainAccess(question);
  return { ...explanation, change: commandToChange(explanation, aclInWords(aclFromWords(question))) };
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
