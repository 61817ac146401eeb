import { planRequest, readLayout } from '@moldau/operations';
import { connectCluster } from '../../client/connect-options.ts';
import type { Arguments } from '../../command.ts';
import { carryOut, moveOptions } from '../../reassign/carry-out.ts';
import { parseBrokers } from '../../reassign/parse-brokers.ts';

export const options = {
  ...moveOptions,
  brokers: { type: 'string', describe: 'Who shall hold everything: 1,2,3 [all that run]' },
} as const;

/** Makes brokers equally full and gives them equally many leaders. */
export async function run(args: Arguments<typeof options>): Promise<number> {
  await using cluster = await connectCluster(args);
  const brokers = args.brokers === undefined ? undefined : parseBrokers('brokers', args.brokers);
  return await carryOut(cluster, planRequest(await readLayout(cluster), { kind: 'balance', brokers }), args);
}
