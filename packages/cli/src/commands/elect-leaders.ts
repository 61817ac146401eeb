import type { TopicPartition } from '@moldau/client';
import { findTopic } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../client/connect-options.ts';
import { type Arguments, type Help, INT32_MAX } from '../command.ts';
import { CommandFailure, Exit } from '../command-failure.ts';
import { printLine, printNotice } from '../terminal/print.ts';

export const options = {
  ...connectOptions,
  partition: { type: 'number', max: INT32_MAX, describe: 'Elect a leader only for this partition of the topic' },
  unclean: {
    type: 'boolean',
    default: false,
    describe: 'Elect an out-of-sync replica if no in-sync replica is available; this can lose records',
  },
} as const;

export const help: Help = {
  positionals: { topic: 'Elect leaders only for this topic' },
  examples: [['Move leadership back to the preferred replicas', 'moldau elect-leaders']],
};

/** Moves leadership to the preferred replica, which is the first in each partition's assignment. */
export async function run(args: Arguments<typeof options, { readonly topic?: string }>): Promise<number> {
  const { topic, partition, unclean } = args;
  if (partition !== undefined && topic === undefined)
    throw new CommandFailure(
      'usage',
      `--partition ${partition} needs a topic: moldau elect-leaders TOPIC --partition ${partition}`,
    );
  await using cluster = await connectMoldau('moldau elect-leaders', args);
  let partitions: readonly TopicPartition[] | undefined;
  if (topic !== undefined) {
    const all = (await findTopic(cluster, topic)).partitions.map(({ partition }) => ({ topic, partition }));
    partitions = partition === undefined ? all : [{ topic, partition }];
  }
  const results = await cluster.admin.electLeaders({ unclean, ...(partitions !== undefined && { partitions }) });
  const failed = results.filter(({ error }) => error !== undefined && error.error !== 'ELECTION_NOT_NEEDED');
  for (const { error } of failed) printNotice(`moldau: ${error?.message}`);
  printLine(`${results.filter(({ error }) => error === undefined).length} leaders elected`);
  return failed.length === 0 ? 0 : Exit.failed;
}
