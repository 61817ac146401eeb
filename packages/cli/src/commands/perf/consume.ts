import { findTopic } from '@moldau/operations';
import { clientSettingOptions, givenClientSettings } from '../../client/client-settings.ts';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { Exit } from '../../command-failure.ts';
import { parseDuration } from '../../terminal/parse-duration.ts';
import { printRate } from './print-rate.ts';

export const options = {
  ...connectOptions,
  ...clientSettingOptions,
  'max-messages': { type: 'number', default: 1_000_000, describe: 'The number of records to consume' },
  timeout: { type: 'string', default: '5s', describe: 'Stop if no record arrives for this long' },
} as const;

export const help: Help = {
  positionals: { topic: 'The topic to consume from its beginning' },
  examples: [['Measure how fast 10,000 records are consumed', 'moldau perf consume orders --max-messages 10000']],
};

const POLL_RECORDS = 5000;

/** Consumes a topic from its beginning and discards the records. */
export async function run(args: Arguments<typeof options, { readonly topic: string }>): Promise<number> {
  const timeoutMs = parseDuration('timeout', args.timeout);
  await using cluster = await connectCluster(args, { maxPollRecords: POLL_RECORDS, ...givenClientSettings(args) });
  const { name } = await findTopic(cluster, args.topic);
  const consumer = cluster.consumer({ topics: [name], from: 'beginning' });
  const start = performance.now();
  let end = start;
  let count = 0;
  let bytes = 0;
  while (count < args.maxMessages) {
    const records = await consumer.poll({ timeoutMs });
    if (records.length === 0) break;
    count += records.length;
    for (const { key, value } of records) bytes += (key?.length ?? 0) + (value?.length ?? 0);
    end = performance.now();
  }
  printRate(count, bytes, end - start);
  return count >= args.maxMessages ? 0 : Exit.failed;
}
