import type { RestoredTopic, RestoreOptions } from '@moldau/client';
import { formatByteSize } from '@moldau/operations';
import { connectCluster, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT16_MAX } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { allPrefixes, prefixOf } from '../../storage/choose-prefixes.ts';
import { counted } from '../../storage/counted.ts';
import { STORE_CALL } from '../../storage/store-call.ts';
import { printJson, printLine, printNotice } from '../../terminal/print.ts';
import { ProgressBar } from '../../terminal/progress-bar.ts';

export const options = {
  ...connectOptions,
  all: { type: 'boolean', default: false, describe: 'Restore every topic that this cluster does not use' },
  'from-cluster': {
    type: 'string',
    describe: 'With --all: the id of the lost cluster, if several have used the store',
  },
  id: { type: 'string', describe: 'The id from moldau storage list, if several topics have that name' },
  as: { type: 'string', describe: 'The name of the new topic' },
  'replication-factor': {
    type: 'number',
    max: INT16_MAX,
    describe: 'Replicas of each partition; by default as many as before',
  },
  'take-over': {
    type: 'boolean',
    default: false,
    describe: 'The old cluster is gone for good, so this one may delete its objects',
  },
  'skip-damaged': {
    type: 'boolean',
    default: false,
    describe: 'Restore what is left of a partition with missing objects, instead of failing',
  },
  'dry-run': { type: 'boolean', default: false, describe: 'Show what would be restored' },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { topics }' },
} as const;

export const help: Help = {
  positionals: { topic: 'The name of the topic in the store' },
  examples: [
    ['Restore all topics into a new cluster', 'moldau storage restore --all --take-over'],
    ['Try a restore beside the original', 'moldau storage restore web --as web-drill'],
  ],
};

type Given = Arguments<typeof options, { readonly topic?: string }>;

const NOT_RESTORED =
  'not restored: records that were not uploaded, topics without tiered storage, group offsets, users and ACLs; partitions end at different times, so the last transactions may be incomplete';

export async function run(args: Given): Promise<void> {
  checkArguments(args);
  await using cluster = await connectCluster(args);
  const { storage } = cluster.admin;
  const stored = await storage.list(STORE_CALL);
  const prefixes = args.all ? allPrefixes(stored, args.fromCluster) : [prefixOf(stored, args.topic!, args.id)];
  const { as: name, replicationFactor, takeOver, skipDamaged } = args;
  const request: RestoreOptions = { ...STORE_CALL, name, replicationFactor, takeOver, skipDamaged };
  // With several topics, a name that is taken or a damaged partition stops the command before it has changed anything.
  const passes = args.dryRun ? [true] : prefixes.length > 1 ? [true, false] : [false];
  using bar = new ProgressBar();
  const topics: RestoredTopic[] = [];
  for (const [pass, validateOnly] of passes.entries())
    for (const [index, prefix] of prefixes.entries()) {
      bar.show(
        (pass + index / prefixes.length) / passes.length,
        `${validateOnly ? 'checking' : 'restoring'} ${prefix.name}`,
      );
      topics[index] = await storage.restore(prefix.remoteId, { ...request, validateOnly });
      if (args.json || pass < passes.length - 1) continue;
      bar.end();
      printRestored(topics[index], args.dryRun);
    }
  bar.end();
  if (args.json) printJson({ topics });
  else if (topics.length === 0) printLine('the store has no topic that this cluster does not use');
  if (topics.length > 0) printNotice(NOT_RESTORED);
}

function checkArguments({ all, fromCluster, topic, id, as, replicationFactor }: Given): void {
  if (all === (topic !== undefined)) throw new CommandFailure('usage', 'name one topic, or give --all');
  if (all && (id ?? as) !== undefined)
    throw new CommandFailure('usage', '--id and --as apply to one topic, not to --all');
  if (!all && fromCluster !== undefined)
    throw new CommandFailure('usage', '--from-cluster applies to --all; choose a single topic with --id');
  if (as === '') throw new CommandFailure('usage', '--as needs the name of the new topic');
  if (replicationFactor !== undefined && !(Number.isInteger(replicationFactor) && replicationFactor >= 1))
    throw new CommandFailure('usage', '--replication-factor must be a whole number from 1');
}

function printRestored({ name, partitions, replacedConfigs }: RestoredTopic, isDryRun: boolean): void {
  const bytes = formatByteSize(partitions.reduce((sum, partition) => sum + partition.bytes, 0));
  const offsets = partitions.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0);
  printLine(
    `${isDryRun ? 'would restore' : 'restored'} ${name}: ${counted(partitions.length, 'partition')}, ${counted(offsets, 'offset')}, ${bytes}`,
  );
  for (const { partition, startOffset, endOffset, damage } of partitions)
    if (damage !== '') {
      const kept = startOffset === endOffset ? 'no records' : `the offsets ${startOffset} to ${endOffset - 1}`;
      printLine(`${name}-${partition} keeps ${kept}, because ${damage}`);
    }
  const replaced = Object.entries(replacedConfigs).map(([setting, value]) => `${setting}=${value}`);
  printLine(`${name} has unlimited retention${replaced.length === 0 ? '' : `; it had ${replaced.join(' ')}`}`);
}
