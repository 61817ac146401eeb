import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments } from '../../command.ts';
import { printJson, printLine } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  role: { type: 'array', string: true, default: [] as string[], describe: 'Only take this role away; the user stays' },
  json: { type: 'boolean', default: false },
} as const;

/** A later user of the same name does not come into the roles of this one. */
export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  const { name } = args;
  await using cluster = await connectCluster(args);
  const { admin } = cluster;
  const isWhole = args.role.length === 0;
  const held = async () => (await admin.listRoles()).filter(({ members }) => members.includes(name));
  const roles = isWhole ? (await held()).map((role) => role.name) : args.role;
  if (isWhole) await admin.removeUser(name);
  await admin.alterRoles(name, { remove: roles });
  if (args.json) return printJson({ name, removed: isWhole, roles });
  if (isWhole) printLine(`removed ${name}; its ACLs and quotas stay`);
  if (roles.length > 0) printLine(`${name} is no member of ${roles.join(', ')} any more`);
}
