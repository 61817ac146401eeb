import { entityText } from '@moldau/security';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { formatRate } from '../../quotas/print-quotas.ts';
import { printJson, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  json: { type: 'boolean', default: false, describe: 'Print JSON' },
} as const;

export const help: Help = {
  examples: [['Show which clients are being throttled', 'moldau quotas use']],
};

export async function run(args: Arguments<typeof options>): Promise<void> {
  await using cluster = await connectCluster(args);
  const accounts = await cluster.admin.quotaUse();
  if (args.json) return printJson({ accounts });
  const rows = accounts.map(({ broker, entity, key, rate, limit, throttleMs }) => [
    broker,
    entityText(entity),
    key,
    formatRate(key, Number(rate.toPrecision(3))),
    formatRate(key, limit),
    throttleMs === 0 ? '-' : `${throttleMs} ms`,
  ]);
  if (rows.length > 0) printTable([['broker', 'for', 'quota', 'used', 'limit', 'waits'], ...rows]);
}
