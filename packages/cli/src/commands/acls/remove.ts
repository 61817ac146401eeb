import type { Admin } from '@moldau/client';
import { shellWord } from '@moldau/operations/terminal';
import type { AclFilterWords } from '@moldau/security';
import { aclCombinations, filterOptions, storedPrincipal } from '../../acls/acl-options.ts';
import { printAcls } from '../../acls/print-acls.ts';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';

export const options = {
  ...connectOptions,
  ...filterOptions,
  all: { type: 'boolean', default: false, describe: 'Remove every ACL in the cluster' },
  ...jsonOption,
} as const;

export const help: Help = {
  notes: ['A name must match exactly. The command prints the removed ACLs. Without a filter, it needs `--all`.'],
  examples: [["Remove alice's ACLs on a topic", 'moldau acls remove --principal User:alice --topic orders']],
};

/** Removes and prints the matching ACLs. A resource name must match exactly; it never matches a shorter prefix. */
export async function run(args: Arguments<typeof options>): Promise<void> {
  const given = aclCombinations(args, storedPrincipal);
  const isEverything = Object.keys(given[0]!).length === 0;
  if (isEverything !== args.all)
    throw new CommandFailure('usage', 'give either a filter, such as --principal User:alice, or --all alone');
  const filters = given.map((filter) =>
    filter.resourceName === undefined ? filter : { pattern: 'literal', ...filter },
  );
  await using cluster = await connectMoldau('moldau acls', args);
  for (const filter of filters) await checkIsNoPrefix(cluster.admin, filter);
  const removed = await cluster.admin.removeAcls(filters);
  if (removed.length === 0) aclCombinations(args); // stricter parsing reports a mistyped principal
  if (removed.length === 0 && !args.json) process.stderr.write('moldau: no ACL matches; see moldau acls list\n');
  printAcls(removed, args);
}

/** Throws if a name such as `web*` matches no ACL, but the prefix for which `acls grant` takes it has one. */
async function checkIsNoPrefix(admin: Admin, filter: AclFilterWords): Promise<void> {
  const { resourceType, resourceName = '' } = filter;
  const prefix = /^(.+)\*$/s.exec(resourceName)?.[1];
  if (prefix === undefined || (await admin.listAcls(filter)).length > 0) return;
  if ((await admin.listAcls({ ...filter, resourceName: prefix, pattern: 'prefixed' })).length === 0) return;
  throw new CommandFailure(
    'usage',
    `nothing was removed, because --${resourceType} ${shellWord(resourceName)} is an exact name here; for the prefix, write --${resourceType} ${shellWord(prefix)} --prefixed, and remove exact names with a separate command`,
  );
}
