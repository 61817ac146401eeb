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
  notes: ['A Deny that limits a copied Allow is copied too, even if no topic or group of the mirror matches it yet.'],
  examples: [["Copy the source's ACLs for the mirrored topics and groups", 'moldau mirror acls old --apply']],
};

const NOT_COPIED =
  'not copied: ACLs for the cluster, transactional ids, and topics and groups that the mirror lacks, and later changes; run this again when it has more';

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectMoldau('moldau mirror', args);
  const acls = await cluster.admin.listSourceAcls(args.name);
  // If a request fails, no Allow may be left without the Deny that limits it.
  const { deny, allow } = Object.groupBy(acls, ({ permission }) => (permission === 'deny' ? 'deny' : 'allow'));
  if (args.apply) for (const batch of [deny, allow]) if (batch !== undefined) await cluster.admin.addAcls(batch);
  printAcls(acls, args);
  if (acls.some(({ permission, operation }) => permission === 'deny' && ['write', 'all'].includes(operation)))
    printNotice('warning: an ACL that denies writes on the source denies them here too, also after the promotion');
  if (acls.some(({ resourceName, pattern }) => pattern === 'prefixed' || resourceName === '*'))
    printNotice('warning: prefixed and wildcard ACLs also apply to topics and groups that are not mirrored');
  printNotice(NOT_COPIED);
  if (args.json) return;
  if (acls.length === 0) printLine('the source has no ACLs for these topics and groups');
  else printLine(args.apply ? `added ${acls.length} ACLs` : 'nothing has changed; add --apply to add these ACLs');
}
