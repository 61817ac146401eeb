import type { TransactionDescription } from '@moldau/client';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { formatPartitions } from '../../terminal/format-partitions.ts';
import { formatDuration } from '../../terminal/parse-duration.ts';
import { printJson, printLine } from '../../terminal/print.ts';
import { throwExplained } from '../../transactions/throw-explained.ts';

export const options = { ...connectOptions, ...jsonOption } as const;

export const help: Help = {
  positionals: { id: 'The transactional id' },
  examples: [["Show a producer's current transaction", 'moldau transactions describe checkout']],
};

export async function run(args: Arguments<typeof options, { readonly id: string }>): Promise<void> {
  await using cluster = await connectCluster(args);
  const explain = throwExplained(cluster, args.id);
  const [transaction] = await cluster.admin.describeTransactions([args.id]).catch(explain);
  const { error, ...known } = transaction as TransactionDescription;
  if (error !== undefined) explain(error);
  if (args.json) return printJson(known);
  const { state, producerId, producerEpoch, coordinator, timeoutMs, startedAt, partitions } = known;
  const isOpen = state === 'Ongoing' || state.startsWith('Prepare');
  const age = isOpen
    ? ` for ${formatDuration(Math.max(Date.now() - startedAt, 0))} of ${formatDuration(timeoutMs)}`
    : '';
  printLine(`${args.id}  ${state}${age}, producer ${producerId} epoch ${producerEpoch}, coordinator ${coordinator}`);
  if (partitions.length > 0) printLine(`${formatPartitions(partitions)}`);
}
