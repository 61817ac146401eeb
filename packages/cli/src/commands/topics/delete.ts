import type { MoldauError } from '@moldau/core';
import { checkOwners } from '../../client/check-owners.ts';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { recreatedTopics, topicsInUse } from '../../client/recreated-topics.ts';
import type { Arguments, Help } from '../../command.ts';
import { Exit } from '../../command-failure.ts';
import { printLine, printNotice } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  'if-exists': { type: 'boolean', default: false, describe: 'Succeed if a topic does not exist' },
} as const;

export const help: Help = {
  positionals: { names: 'The topic names' },
  examples: [['Delete a topic', 'moldau topics delete customers']],
};

const WHY = 'a client is still producing to it, and auto.create.topics.enable is true; stop the client first';

export async function run(args: Arguments<typeof options, { readonly names: readonly string[] }>): Promise<number> {
  await using cluster = await connectCluster(args);
  const { topics } = await cluster.admin.metadata({ topics: args.names });
  const names = topics.flatMap(({ name, error }) => (isUnknown(error) ? [] : name));
  await checkOwners(cluster, { action: 'delete-topics', names });
  const inUse = await topicsInUse(cluster, topics);
  const results = await cluster.admin.deleteTopics(args.names);
  for (const { name, error } of results) {
    if (error === undefined) printLine(`deleted ${name}`);
    else if (isUnknown(error)) printNotice(`moldau: no topic '${name}'; see moldau topics list`);
    else printNotice(`moldau: ${error.message}`);
  }
  const gone = inUse.filter((topic) => results.some(({ name, error }) => name === topic.name && error === undefined));
  for (const name of await recreatedTopics(cluster, gone))
    printNotice(`${name} was recreated with default settings: ${WHY}`);
  const failed = results.filter(({ error }) => error !== undefined && !(args.ifExists && isUnknown(error)));
  if (failed.length === 0) return 0;
  return results.every(({ error }) => isUnknown(error)) ? Exit.rejected : Exit.failed;
}

function isUnknown(error: MoldauError | undefined): boolean {
  return error?.error === 'UNKNOWN_TOPIC_OR_PARTITION';
}
