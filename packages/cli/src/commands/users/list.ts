import { MoldauError } from '@moldau/core';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments } from '../../command.ts';
import { printJson, printTable } from '../../terminal/print.ts';
import { printable } from '../../terminal/printable.ts';

export const options = { ...connectOptions, json: { type: 'boolean', default: false } } as const;

/** Roles are a setting of the cluster: who may not read those sees the users without them. */
export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectCluster(args);
  const listed = await cluster.admin.listUsers();
  const roles = await cluster.admin.listRoles().catch((error) => {
    if (error instanceof MoldauError && error.error === 'CLUSTER_AUTHORIZATION_FAILED') return undefined;
    throw error;
  });
  const users = listed.map((user) => ({
    ...user,
    roles: roles?.filter(({ members }) => members.includes(user.name)).map(({ name }) => name) ?? null,
  }));
  if (args.json) return printJson({ users });
  const rows = users.map(({ name, credentials, roles }) => [
    printable(name),
    credentials.map(({ mechanism, iterations }) => `${mechanism} (${iterations})`).join(', '),
    printable(roles?.join(', ') ?? '?'),
  ]);
  if (rows.length > 0) printTable([['user', 'credentials (iterations)', 'roles'], ...rows]);
}
