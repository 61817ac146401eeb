import { planRequest, readLayout } from '@moldau/operations';
import { connectCluster } from '../../client/connect-options.ts';
import type { Arguments } from '../../command.ts';
import { carryOut, moveOptions } from '../../reassign/carry-out.ts';
import { parseBrokers } from '../../reassign/parse-brokers.ts';

export const options = {
  ...moveOptions,
  broker: { type: 'string', demandOption: true, describe: 'Its id, or several: 3,4' },
} as const;

/** Gives everything that brokers hold to others, so that they can go. */
export async function run(args: Arguments<typeof options>): Promise<number> {
  await using cluster = await connectCluster(args);
  const brokers = parseBrokers('broker', args.broker);
  return await carryOut(cluster, planRequest(await readLayout(cluster), { kind: 'drain', brokers }), args);
}
