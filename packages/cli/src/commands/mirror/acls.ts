import { printAcls } from '../../acls/print-acls.ts';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { printLine, printNotice } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  apply: { type: 'boolean', default: false, describe: 'Add the ACLs to this cluster; otherwise they are only shown' },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { acls }' },
} as const;

export const help: Help = {
  positionals: { name: 'The name of the mirror' },
  examples: [["Copy the source's ACLs for the mirrored topics and groups", 'moldau mirror acls old --apply']],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectMoldau('moldau mirror', args);
  const acls = await cluster.admin.listSourceAcls(args.name);
  if (args.apply && acls.length > 0) await cluster.admin.addAcls(acls);
  printAcls(acls, args);
  if (acls.some(({ permission, operation }) => permission === 'deny' && ['write', 'all'].includes(operation)))
    printNotice('warning: an ACL that denies writes on the source denies them here too, also after the promotion');
  if (acls.some(({ resourceName, pattern }) => pattern === 'prefixed' || resourceName === '*'))
    printNotice('warning: prefixed and wildcard ACLs also apply to topics and groups that are not mirrored');
  if (args.json) return;
  if (acls.length === 0) printLine('the source has no ACLs for these topics and groups');
  else printLine(args.apply ? `added ${acls.length} ACLs` : 'nothing has changed; add --apply to add these ACLs');
}
