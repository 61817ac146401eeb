import { entityKey, type QuotaKey, quotaKeyFault } from '@moldau/security';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { entityOptions, rejectTypedUser, requiredEntity } from '../../quotas/entity-options.ts';
import { printQuotas } from '../../quotas/print-quotas.ts';

export const options = { ...connectOptions, ...entityOptions, ...jsonOption } as const;

export const help: Help = {
  positionals: { names: 'The quotas to remove; if omitted, all quotas of the entity are removed' },
  examples: [["Remove a user's produce quota", 'moldau quotas remove --for-user alice producer_byte_rate']],
};

/** Removes the named quotas, or all quotas of the entity, and prints their previous values. */
export async function run(args: Arguments<typeof options, { readonly names?: readonly string[] }>): Promise<void> {
  const entity = requiredEntity(args);
  const { names = [] } = args;
  const fault = names.map(quotaKeyFault).find(Boolean);
  if (fault !== undefined) throw new CommandFailure('usage', fault);
  await using cluster = await connectMoldau('moldau quotas', args);
  const present = (await cluster.admin.listQuotas()).find((quota) => entityKey(quota.entity) === entityKey(entity));
  if (present === undefined) rejectTypedUser(args);
  const gone = Object.entries(present?.limits ?? {}).filter(([key]) => names.length === 0 || names.includes(key));
  if (gone.length > 0) await cluster.admin.alterQuotas(entity, { remove: gone.map(([key]) => key as QuotaKey) });
  else if (!args.json) process.stderr.write('moldau: no such quota is set; see moldau quotas list\n');
  printQuotas(gone.length === 0 ? [] : [{ entity, limits: Object.fromEntries(gone) }], args);
}
