import { topicOffsets } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { findTopic } from '../../client/find-topic.ts';
import type { Arguments } from '../../command.ts';
import { parsePlace } from '../../terminal/parse-place.ts';
import { printJson, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  at: {
    type: 'string',
    default: 'end',
    describe: 'beginning, end, or a time as 2026-01-31T12:00 in UTC: of the first record not older',
  },
  json: { type: 'boolean', default: false },
} as const;

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  const at = parsePlace('at', args.at);
  await using cluster = await connectCluster(args);
  const { offsets } = await topicOffsets(cluster, await findTopic(cluster, args.name), at);
  if (args.json) printJson({ offsets });
  else printTable([['partition', 'offset'], ...offsets.map(({ partition, offset }) => [partition, offset])]);
}
