import { findTopic } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT32_MAX } from '../../command.ts';
import { printLine } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  partitions: {
    type: 'number',
    max: INT32_MAX,
    demandOption: true,
    describe: 'The new partition count, which must be higher than the current one',
  },
} as const;

export const help: Help = {
  positionals: { name: 'The topic name' },
  examples: [['Increase a topic to 12 partitions', 'moldau topics alter orders --partitions 12']],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectCluster(args);
  await findTopic(cluster, args.name);
  await cluster.admin.createPartitions(args.name, args.partitions);
  printLine(`${args.name} has ${args.partitions} partitions`);
}
