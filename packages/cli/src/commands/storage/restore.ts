import type { RestoredTopic, RestoreOptions } from '@moldau/client';
import { counted } from '@moldau/core';
import { formatByteSize, planFullRestore, planTopicRestore, runRestore } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import { type Arguments, type Help, INT16_MAX } from '../../command.ts';
import { CommandFailure, isRejection } from '../../command-failure.ts';
import { STORE_CALL } from '../../storage/store-call.ts';
import { printJson, printLine, printNotice } from '../../terminal/print.ts';
import { ProgressBar } from '../../terminal/progress-bar.ts';

export const options = {
  ...connectOptions,
  all: {
    type: 'boolean',
    default: false,
    describe: 'Restore every topic that is not restored yet, and fail if one is left out',
  },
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
  'skip-unknown': {
    type: 'boolean',
    default: false,
    describe: 'With --all: only warn about a prefix whose topic or first cluster the store does not name',
  },
  'dry-run': { type: 'boolean', default: false, describe: 'Show what would be restored' },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { topics, leftOut, warnings }' },
} as const;

export const help: Help = {
  positionals: { topic: 'The name of the topic in the store' },
  notes: [
    '`--all` exits with 0 only if every topic is restored, by this run or an earlier one. It passes over a ' +
      'deleted topic with a warning. In the JSON, `leftOut` has the `name`, `remoteId`, `error` and `reason` of ' +
      'each topic that failed.',
    'A topic with missing objects or a corrupt newest manifest is not restored. `--skip-damaged` starts such a ' +
      'partition behind its last missing object, or uses an older manifest. `--dry-run` shows what each partition ' +
      'would keep.',
    'A take-over deletes nothing that it has not restored, until the topic is deleted. If missing objects turn ' +
      'up, put them back and run `moldau storage restore TOPIC --id OLD-ID --as NEW-NAME --skip-damaged`.',
    'A take-over includes the objects that the old cluster had itself taken over. A drill under another name does ' +
      'not prevent it, and may then lose records.',
    '`--all` fails for a prefix whose manifests are all corrupt, unless you give `--skip-damaged`. If they are ' +
      'all missing, the store cannot show which cluster owns the prefix, so it needs `--skip-unknown`.',
    'The former retention becomes the local retention. The total retention becomes unlimited, because an old ' +
      "backup would otherwise expire at once. The store knows only a topic's own configs, not the brokers' defaults.",
  ],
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
  await using cluster = await connectMoldau('moldau storage', args);
  const { storage } = cluster.admin;
  const stored = await storage.list(STORE_CALL);
  const plan = args.all ? planFullRestore(stored, args) : planTopicRestore(stored, args.topic!, args);
  const { as: name, replicationFactor, takeOver, skipDamaged, dryRun: validateOnly } = args;
  const request: RestoreOptions = { ...STORE_CALL, name, replicationFactor, takeOver, skipDamaged, validateOnly };
  using bar = new ProgressBar();
  const outcome = await runRestore(storage, plan, request, (index, restored) => {
    const verb = validateOnly ? 'checking' : 'restoring';
    if (restored === undefined) return bar.show(index / plan.prefixes.length, `${verb} ${plan.prefixes[index]!.name}`);
    bar.end();
    if (!args.json) printRestored(restored, validateOnly);
  });
  bar.end();
  const { topics, leftOut, warnings } = outcome;
  if (args.json) printJson(outcome);
  else if (topics.length + leftOut.length === 0) printLine('the store has no topic that this cluster does not use');
  for (const warning of warnings) printNotice(`warning: ${warning}`);
  if (topics.length > 0) printNotice(NOT_RESTORED);
  if (leftOut.length === 0) return;
  const isRejected = topics.length === 0 && leftOut.every(({ error }) => isRejection(error));
  const lines = leftOut.map(({ name, remoteId, reason }) =>
    args.all ? `${name ? `topic '${name}'` : `prefix ${remoteId}`} is left out: ${reason}` : reason,
  );
  throw new CommandFailure(isRejected ? 'rejected' : 'failed', lines);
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
  for (const { partition, startOffset, endOffset, skippedOffsets, damage } of partitions)
    if (damage !== '') {
      const kept = startOffset === endOffset ? 'no records' : `the offsets ${startOffset} to ${endOffset - 1}`;
      const skipped =
        skippedOffsets === 0
          ? ''
          : `; the objects of the ${counted(skippedOffsets, 'offset')} before them stay in the store`;
      printLine(`${name}-${partition} keeps ${kept}, because ${damage}${skipped}`);
    }
  printFormerRetention(name, replacedConfigs);
}

/** Prints a command only for limits that the topic is known to have had, because the store has the only copy. */
function printFormerRetention(name: string, former: RestoredTopic['replacedConfigs']): void {
  const stored = Object.entries(former);
  const had = stored.map((config) => config.join('=')).join(' ');
  printLine(`${name} has unlimited retention${had === '' ? '' : `; it had ${had}`}`);
  const unknown = ['retention.ms', 'retention.bytes'].filter((setting) => !(setting in former));
  if (unknown.length > 0)
    printLine(
      `  its former ${unknown.join(' and ')} cannot be read from the store and may have been unlimited; a limit deletes the records beyond it for good`,
    );
  const limits = stored.flatMap((config) => (config[1] === '-1' ? [] : `--set ${config.join('=')}`));
  if (limits.length > 0)
    printLine(
      `  to set that again, which deletes the records beyond it for good: moldau configs alter topic ${name} ${limits.join(' ')}`,
    );
}
