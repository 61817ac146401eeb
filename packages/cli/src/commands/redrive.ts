import { planRedrive, positionOf, type RedriveOutcome, type RedrivePlan, runRedrive } from '@moldau/operations';
import { connectCluster, connectOptions } from '../client/connect-options.ts';
import { type Arguments, type Help, jsonOption } from '../command.ts';
import { CommandFailure, Exit } from '../command-failure.ts';
import { printJson, printLine, printNotice, printTable } from '../terminal/print.ts';

export const options = {
  ...connectOptions,
  to: {
    type: 'string',
    describe: 'Send all records to this topic',
    defaultDescription: "the topic in each record's x-original-topic or __dlq.errors.topic header",
  },
  execute: {
    type: 'boolean',
    default: false,
    describe: 'Send the records; without this option the plan is only printed',
  },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { topic: 'The dead-letter topic' },
  examples: [
    ['Preview where the dead letters would go', 'moldau redrive orders.dlq'],
    ['Send them back', 'moldau redrive orders.dlq --execute'],
  ],
};

type Redrive = Arguments<typeof options, { readonly topic: string }>;

const EXIT_INTERRUPTED = 130;

/** Sends dead letters back to their original topics. A consumer group tracks which ones have been sent. */
export async function run(args: Redrive): Promise<number> {
  if (args.to === args.topic)
    throw new CommandFailure('usage', `--to ${args.to}: the destination must differ from the dead-letter topic`);
  await using cluster = await connectCluster(args, { isolationLevel: 'read_committed' });
  const plan = await planRedrive(cluster, args.topic, args.to, (record, why) => {
    if (!args.execute) printNotice(`moldau: ${positionOf(record)} will be skipped: ${why}`);
  });
  const { destinations, missingPermissions: missing } = plan;
  for (const { name, queues } of destinations.values())
    if (queues.size > 0)
      printNotice(`every group that reads ${name} receives these records again, not only ${[...queues].join(', ')}`);
  if (!args.execute) show(args, destinations, { sent: 0, rejected: 0 });
  if (missing.length > 0) throw new CommandFailure('rejected', missing);
  if (!args.execute) return 0;
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => stop.abort());
  const outcome = await runRedrive(cluster, plan, { signal: stop.signal, notify: printNotice });
  show(args, destinations, outcome);
  if (outcome.rejected > 0) return Exit.failed;
  return stop.signal.aborted ? EXIT_INTERRUPTED : 0;
}

function show(
  { topic, execute, json }: Redrive,
  found: RedrivePlan['destinations'],
  { sent, rejected }: RedriveOutcome,
): void {
  const destinations = Array.from(found.values(), ({ name, records, again }) => ({ topic: name, records, again }));
  if (json) printJson({ topic, destinations, sent, refused: rejected });
  else if (destinations.length === 0) printLine(`${topic} has no records left to send back`);
  else {
    const rows = destinations.map(({ topic, records, again }) => [topic, records, again]);
    printTable([['to', 'records', 'sent back before'], ...rows]);
    const done = rejected === 0 ? `${sent} records sent back` : `${sent} records sent back, ${rejected} rejected`;
    printLine(`${execute ? done : 'nothing was sent; add --execute to send them'}`);
  }
}
