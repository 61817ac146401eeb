import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { findTopic } from '../../client/find-topic.ts';
import { type Arguments, INT32_MAX } from '../../command.ts';
import { printLine } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  partitions: {
    type: 'number',
    max: INT32_MAX,
    demandOption: true,
    describe: 'The new number of partitions; it can only rise',
  },
} as const;

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectCluster(args);
  await findTopic(cluster, args.name);
  await cluster.admin.createPartitions(args.name, args.partitions);
  printLine(`${args.name} has ${args.partitions} partitions`);
}
