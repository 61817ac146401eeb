import { quotaDoubt, quotaProblem } from '@moldau/console';
import { limitFault, quotaKeyFault } from '@moldau/security';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { entityOptions, neededEntity, rejectTypedUser } from '../../quotas/entity-options.ts';
import { countsBytes, printQuotas } from '../../quotas/print-quotas.ts';
import { parseByteSize } from '../../terminal/byte-size.ts';
import { printNotice } from '../../terminal/print.ts';

export const options = { ...connectOptions, ...entityOptions, json: { type: 'boolean', default: false } } as const;

/** All of them or none. */
export async function run(args: Arguments<typeof options, { readonly limits: readonly string[] }>): Promise<void> {
  rejectTypedUser(args);
  const entity = neededEntity(args);
  const given = args.limits.map(parseLimit);
  const fault = quotaProblem(entity) ?? given.map(([key, limit]) => limitFault(entity, key, limit)).find(Boolean);
  if (fault !== undefined) throw new CommandFailure('usage', fault);
  const doubt = quotaDoubt(entity);
  if (doubt !== undefined) printNotice(`warning: ${doubt}`);
  const limits = Object.fromEntries(given);
  await using cluster = await connectCluster(args);
  await cluster.admin.alterQuotas(entity, { set: limits });
  printQuotas([{ entity, limits }], args);
}

function parseLimit(text: string): [key: string, limit: number] {
  const [, key, amount = ''] = /^([^=]+)=(.+?)(?:\/s| ?%)?$/.exec(text) ?? [];
  if (key === undefined) throw new CommandFailure('usage', `${text}: write a limit as producer_byte_rate=10MB`);
  const fault = quotaKeyFault(key);
  if (fault !== undefined) throw new CommandFailure('usage', fault);
  try {
    if (countsBytes(key)) return [key, parseByteSize(key, amount)];
  } catch {
    throw new CommandFailure('usage', `${text}: write bytes a second as 20MB, 20MiB or a number`);
  }
  if (Number.isNaN(Number(amount))) throw new CommandFailure('usage', `${text}: give it a number`);
  return [key, Number(amount)];
}
