import { findTopic, topicOffsets } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { parsePosition } from '../../terminal/parse-position.ts';
import { printJson, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  at: {
    type: 'string',
    default: 'end',
    describe: 'beginning, end, or a UTC time such as 2026-01-31T12:00 for the first record at or after it',
  },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { name: 'The topic name' },
  examples: [['Show the log start offset of each partition', 'moldau topics offsets orders --at beginning']],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  const at = parsePosition('at', args.at);
  await using cluster = await connectCluster(args);
  const { offsets } = await topicOffsets(cluster, await findTopic(cluster, args.name), at);
  if (args.json) printJson({ offsets });
  else printTable([['partition', 'offset'], ...offsets.map(({ partition, offset }) => [partition, offset])]);
}
