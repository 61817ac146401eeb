import type { NewQueue } from '@moldau/client';
import { wordsOf } from '@moldau/core';
import { describedQueue, findTopic } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT32_MAX, repeatable } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { throwExplainedForQueue } from '../../queues/explain-queue-error.ts';
import { printQueue } from '../../queues/print-queue.ts';
import { parseDuration } from '../../terminal/parse-duration.ts';
import { printJson } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  topic: { ...repeatable, describe: 'A topic that the workers read' },
  from: {
    type: 'string',
    choices: ['beginning', 'end'] as const,
    describe: 'Where the queue starts in partitions that it has not read yet',
    defaultDescription: 'beginning',
  },
  'max-attempts': {
    type: 'number',
    max: INT32_MAX,
    describe: 'How often a record is delivered before it becomes a dead letter',
    defaultDescription: '5',
  },
  lock: { type: 'string', describe: 'How long a lock lasts without a renewal', defaultDescription: '30s' },
  backoff: {
    type: 'string',
    describe: 'The first delay after a release that names none, such as 1s; it doubles with each attempt',
  },
  'max-backoff': { type: 'string', describe: 'The longest of these delays', defaultDescription: '1m' },
  jitter: { type: 'string', describe: 'The fraction by which these delays vary at random, such as 0.2' },
  'dead-letter-topic': {
    type: 'string',
    describe: 'The topic for records that fail for good; it is created if it is missing',
    defaultDescription: 'dlq.GROUP',
  },
  'discard-failed': { type: 'boolean', default: false, describe: 'Discard such records instead' },
  isolation: {
    type: 'string',
    choices: ['read_uncommitted', 'read_committed'] as const,
    describe: 'The isolation level; read_uncommitted includes open and aborted transactions',
    defaultDescription: 'read_committed',
  },
  json: { type: 'boolean', default: false, describe: 'Print JSON, as queues describe does' },
} as const;

export const help: Help = {
  positionals: { group: 'The id of the share group; if it exists, it keeps its progress and its other settings' },
  examples: [
    ['Create a queue with three attempts for each record', 'moldau queues create mail --topic orders --max-attempts 3'],
  ],
};

type Create = Arguments<typeof options, { readonly group: string }>;

export async function run(args: Create): Promise<void> {
  const queue = newQueue(args);
  await using cluster = await connectMoldau('moldau queues', args);
  for (const topic of queue.topics) await findTopic(cluster, topic);
  await cluster.admin.createQueue(queue).catch(throwExplainedForQueue(args.group));
  const described = describedQueue(await cluster.admin.describeQueue(args.group, { ages: false }));
  if (args.json) printJson(described);
  else printQueue(described);
}

function newQueue(args: Create): NewQueue & { readonly topics: readonly string[] } {
  const { group, from, isolation, maxAttempts, lock, backoff, maxBackoff, discardFailed, deadLetterTopic } = args;
  const topics = wordsOf(args.topic);
  if (group === '') throw new CommandFailure('usage', 'the group id must not be empty');
  if (topics.length === 0) throw new CommandFailure('usage', 'no topic is given; add --topic TOPIC');
  if (deadLetterTopic === '')
    throw new CommandFailure('usage', '--dead-letter-topic must not be empty; use --discard-failed');
  if (discardFailed && deadLetterTopic !== undefined)
    throw new CommandFailure('usage', '--discard-failed cannot be combined with --dead-letter-topic');
  const { jitter } = args;
  if (jitter !== undefined && !(/^[\d.]+$/.test(jitter) && Number(jitter) <= 1))
    throw new CommandFailure('usage', `--jitter ${jitter}: expected a number from 0 to 1, such as 0.2`);
  const ms = (option: string, text: string) => Math.round(parseDuration(option, text));
  return {
    group,
    topics,
    ...(from !== undefined && { from }),
    ...(isolation !== undefined && { isolation }),
    ...(maxAttempts !== undefined && { maxAttempts }),
    ...(lock !== undefined && { lockMs: ms('lock', lock) }),
    ...((discardFailed || deadLetterTopic !== undefined) && { deadLetterTopic: deadLetterTopic ?? null }),
    backoff: {
      ...(backoff !== undefined && { initialMs: ms('backoff', backoff) }),
      ...(maxBackoff !== undefined && { maxMs: ms('max-backoff', maxBackoff) }),
      ...(jitter !== undefined && { jitter: Number(jitter) }),
    },
  };
}
