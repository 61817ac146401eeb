import type { Cluster, MoldauError } from '@moldau/client';
import { checkIsNotOnlySuperUser, listRoles, removeUserWithRoles } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption, repeatable } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { printJson, printLine, printNotice } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  role: { ...repeatable, describe: 'Remove the user only from this role, and keep its credentials' },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { name: 'The user name' },
  notes: [
    "The command removes the user's credentials and roles. Its ACLs and quotas stay. Finding its roles requires " +
      'DescribeConfigs on the cluster.',
    'With that permission, `--role` fails if the user is not a member of the role.',
    'The only user in `super.users` cannot be removed.',
  ],
  examples: [['Remove a user', 'moldau users remove alice']],
};

/** Removes a user and its role memberships, so that a later user with the same name does not inherit them. */
export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  const { name } = args;
  await using cluster = await connectMoldau('moldau users', args);
  const isWhole = args.role.length === 0;
  const roles = isWhole ? await rolesOf(cluster, name) : args.role;
  if (isWhole) checkIsNotOnlySuperUser(name, await superUsersOf(cluster));
  if (isWhole) await removeUserWithRoles(cluster.admin, name, roles);
  else await leaveRoles(cluster, name, roles);
  if (args.json) return printJson({ name, removed: isWhole, roles });
  if (isWhole) printLine(`removed ${name}; its ACLs and quotas stay`);
  if (roles.length > 0) printLine(`${name} is no longer a member of ${roles.join(', ')}`);
}

async function superUsersOf({ admin }: Cluster): Promise<string> {
  const { brokers } = await admin.metadata({ topics: [] });
  const { id } = brokers.find(({ state }) => state === 'active') ?? brokers[0]!;
  const [description] = await admin.describeConfigs([{ type: 'broker', name: String(id) }]);
  return description?.entries.find(({ name }) => name === 'super.users')?.value ?? '';
}

async function rolesOf(cluster: Cluster, name: string): Promise<string[]> {
  return (await listRoles(cluster)).filter(({ members }) => members.includes(name)).map((role) => role.name);
}

/** Rejects a role that the user does not have, because a mistyped name would otherwise look like a revocation. */
async function leaveRoles(cluster: Cluster, name: string, roles: readonly string[]): Promise<void> {
  const held = await rolesOf(cluster, name).catch((error: MoldauError) => {
    if (error.error !== 'CLUSTER_AUTHORIZATION_FAILED') throw error;
    printNotice(`warning: without DescribeConfigs on the cluster, it is unknown whether ${name} had these roles`);
  });
  const other = held && roles.find((role) => !held.includes(role.replace(/^Role:/, '')));
  if (held && other !== undefined) {
    const has = held.length === 0 ? 'it has no role' : `it is a member of ${held.join(', ')}`;
    throw new CommandFailure('rejected', `${name} is not a member of ${other}, so nothing was changed; ${has}`);
  }
  await cluster.admin.alterRoles(name, { remove: roles });
}
