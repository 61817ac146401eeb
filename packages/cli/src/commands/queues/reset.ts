import type { Cluster } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { planReset, type ResetTarget } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { CommandFailure, Exit } from '../../command-failure.ts';
import { findPartitions, parseTopics, topicOption } from '../../groups/parse-partitions.ts';
import { hasWorkers, throwExplainedForQueue } from '../../queues/explain-queue-error.ts';
import { parseDuration } from '../../terminal/parse-duration.ts';
import { parseTime } from '../../terminal/parse-time.ts';
import { printJson, printLine, printNotice, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  topic: topicOption,
  'all-topics': { type: 'boolean', default: false, describe: 'Reset every partition in which the queue has progress' },
  'to-earliest': { type: 'boolean', default: false, describe: 'Start again at the log start offset' },
  'to-latest': { type: 'boolean', default: false, describe: 'Skip all records that are not finished' },
  'to-offset': { type: 'number', describe: 'Start at this offset' },
  'to-datetime': {
    type: 'string',
    describe: 'Start at the first record at or after a UTC time, such as 2026-01-31T12:00',
  },
  'by-duration': { type: 'string', describe: 'Start at the first record that is at most this old, such as 2h or PT2H' },
  execute: {
    type: 'boolean',
    default: false,
    describe: 'Store the new offsets; without this option the plan is only printed',
  },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { group: 'The id of the share group; it must have no workers' },
  notes: [
    'A reset forgets all attempts, and which later records were finished. A skipped record that waits for its ' +
      'dead letter still gets it.',
  ],
  examples: [
    ['Preview a replay of the last two hours', 'moldau queues reset mail --topic orders --by-duration 2h'],
    ['Skip the backlog', 'moldau queues reset mail --all-topics --to-latest --execute'],
  ],
};

type Reset = Arguments<typeof options, { readonly group: string }>;

export async function run(args: Reset): Promise<number> {
  const { group } = args;
  const target = parseTarget(args);
  const named = parseTopics(args.topic);
  if (named.length > 0 === args.allTopics)
    throw new CommandFailure(
      'usage',
      'select the partitions with either --topic TOPIC, --topic TOPIC:0,1, or --all-topics',
    );
  await using cluster = await connectMoldau('moldau queues', args);
  const explained = throwExplainedForQueue(group);
  const queue = await cluster.admin.describeQueue(group, { ages: false }).catch(explained);
  if (queue.members.length > 0) throw hasWorkers(group);
  const partitions = args.allTopics ? queue.partitions : await findPartitions(cluster, named);
  if (partitions.length === 0)
    throw new CommandFailure('rejected', `queue '${group}' has no progress yet; select a topic with --topic TOPIC`);
  const before = new Map(queue.partitions.map((each) => [partitionName(each), each.startOffset]));
  const readCommitted = await readsCommitted(cluster, group);
  const planned = await planReset(cluster, partitions, before, target, { readCommitted });
  const results = args.execute ? await cluster.admin.resetQueue(group, planned).catch(explained) : [];
  for (const { error } of results) if (error !== undefined) printNotice(`moldau: ${error.message}`);
  const failed = new Set(results.filter(({ error }) => error !== undefined).map(partitionName));
  const done = planned.filter((row) => !failed.has(partitionName(row)));
  if (args.json) printJson({ group, partitions: done });
  else {
    const rows = done.map(({ topic, partition, before, offset, note }) => [
      topic,
      partition,
      before ?? '-',
      offset,
      note,
    ]);
    printTable([['topic', 'partition', 'before', 'after', ''], ...rows]);
    printLine(args.execute ? `${done.length} offsets set` : 'nothing was changed; add --execute to apply the plan');
  }
  return failed.size > 0 ? Exit.failed : 0;
}

/** False if the settings may not be read, which a reset does not require. The plan then notes an open transaction. */
async function readsCommitted({ admin }: Cluster, name: string): Promise<boolean> {
  const [configs] = await admin.describeConfigs([{ type: 'group', name }]);
  return configs!.entries.some((entry) => entry.name === 'share.isolation.level' && entry.value === 'read_committed');
}

function parseTarget({ toEarliest, toLatest, toOffset, toDatetime, byDuration }: Reset): ResetTarget {
  const since = (timestamp: number) =>
    ({ kind: 'place', at: { timestamp: Math.max(Math.round(timestamp), 0) } }) as const;
  const targets: (ResetTarget | false)[] = [
    toEarliest && { kind: 'place', at: 'beginning' },
    toLatest && { kind: 'place', at: 'end' },
    toOffset !== undefined && { kind: 'offset', offset: toOffset },
    toDatetime !== undefined && since(parseTime('to-datetime', toDatetime)),
    byDuration !== undefined && since(Date.now() - parseDuration('by-duration', byDuration)),
  ];
  const [target, second] = targets.filter((each) => each !== false);
  if (target !== undefined && second === undefined) return target;
  const choices = '--to-earliest, --to-latest, --to-offset, --to-datetime and --by-duration';
  throw new CommandFailure('usage', `give exactly one of ${choices}`);
}
