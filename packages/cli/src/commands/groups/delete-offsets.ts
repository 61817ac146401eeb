import { partitionName } from '@moldau/core';
import { checkOwners } from '../../client/check-owners.ts';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { CommandFailure, Exit } from '../../command-failure.ts';
import { explainGroupError, isQueue, throwExplained } from '../../groups/explain-group-error.ts';
import { findPartitions, parseTopics, topicOption } from '../../groups/parse-partitions.ts';
import { printLine, printNotice } from '../../terminal/print.ts';

export const options = { ...connectOptions, topic: topicOption } as const;

export const help: Help = {
  positionals: { group: 'The consumer group id' },
  examples: [["Delete a group's offsets for one topic", 'moldau groups delete-offsets billing --topic orders']],
};

/** Deletes a group's offsets for topics that it no longer consumes, so that they no longer add to its lag. */
export async function run(args: Arguments<typeof options, { readonly group: string }>): Promise<number> {
  const { group } = args;
  const named = parseTopics(args.topic);
  if (named.length === 0) throw new CommandFailure('usage', '--topic is missing');
  await using cluster = await connectCluster(args);
  const partitions = await findPartitions(cluster, named);
  const [described] = await cluster.admin.describeGroups([group]).catch(throwExplained(cluster, group));
  if (described!.type === 'share') throw isQueue(cluster, group, 'delete-offsets');
  await checkOwners(cluster, { action: 'delete-offsets', names: [group] });
  const committed = new Set((await cluster.admin.groupOffsets(group)).map(partitionName));
  const results = await cluster.admin.deleteGroupOffsets(group, partitions).catch(throwExplained(cluster, group));
  const failed = results.flatMap(({ error }) => error ?? []);
  for (const problem of new Set(failed.map((error) => explainGroupError(cluster, group, error))))
    printNotice(`moldau: ${problem}`);
  if (failed.length === results.length) return Exit.rejected;
  const deleted = results.filter((entry) => entry.error === undefined && committed.has(partitionName(entry))).length;
  printLine(
    deleted === 0
      ? `group '${group}' had no offsets for these partitions`
      : `deleted the offsets of ${deleted} partitions`,
  );
  return failed.length === 0 ? 0 : Exit.failed;
}
