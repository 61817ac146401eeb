import type { MirrorDescription } from '@moldau/client';
import { GROUPS_UNKNOWN_NOTE } from '@moldau/metadata';
import { formatByteSize, formatDuration, mirrorFaultLines, mirrorRow } from '@moldau/operations';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { awaitCopy } from '../../mirror/await-copy.ts';
import { printJson, printLine, printTable } from '../../terminal/print.ts';

export const options = {
  ...connectOptions,
  partitions: { type: 'boolean', default: false, describe: 'Show each partition instead of each topic' },
  groups: { type: 'boolean', default: false, describe: 'Also show whether the offsets of each group are copied' },
  wait: {
    type: 'boolean',
    default: false,
    describe: 'First show a progress bar until the records so far and a round of group offsets are copied',
  },
  json: { type: 'boolean', default: false, describe: 'Print JSON, with every partition' },
} as const;

export const help: Help = {
  positionals: { name: 'The name of the mirror' },
  notes: [
    "With `--json`, this command, `create`, `alter` and `promote` print the results of the SDK's admin client.",
    "`--groups` names the share groups whose start offset is unknown. The source stores one only with a group's " +
      'first acknowledgement in a partition.',
    "A share group's configs are copied until it is in use here, and one that you remove on the source stays. If " +
      'this cluster rejects a value, set another one for the group here.',
  ],
  examples: [
    ['Show the lag of each topic', 'moldau mirror describe old'],
    ['Show partitions and groups', 'moldau mirror describe old --partitions --groups'],
  ],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectMoldau('moldau mirror', args);
  if (args.wait) await awaitCopy(cluster, args.name);
  const mirror = (await cluster.admin.describeMirrors({ names: [args.name], groups: args.groups }))[0]!;
  if (args.json) return printJson(mirror);
  printOptions(mirror);
  if (mirror.topics.length === 0) printLine('the mirror has no topics');
  else printTable(args.partitions ? partitionTable(mirror) : topicTable(mirror));
  if (args.groups) printGroups(mirror);
  for (const note of notesOf(mirror)) printLine(note);
}

function printOptions({ name, sourceClusterId, securityProtocol, options }: MirrorDescription): void {
  const { bootstrapServers, prefix, replicationFactor, maxRate, start } = options;
  const selection = (included: readonly string[], excluded: readonly string[]) =>
    `${included.join(',') || 'none'}${excluded.length === 0 ? '' : ` except ${excluded.join(',')}`}`;
  const parts = [
    `topics: ${selection(options.topics, options.exclude)}`,
    `groups: ${selection(options.groups, options.excludeGroups)}`,
    `start: ${typeof start === 'number' ? new Date(start).toISOString() : start}`,
    ...(prefix === '' ? [] : [`prefix: ${prefix}`]),
    ...(replicationFactor < 0 ? [] : [`replication factor: ${replicationFactor}`]),
    ...(maxRate === 0 ? [] : [`max rate: ${formatByteSize(maxRate)}/s`]),
  ];
  printLine(`mirror ${name} of cluster ${sourceClusterId} at ${bootstrapServers.join(',')} (${securityProtocol})`);
  printLine(parts.join('; '));
}

const count = (value: number | null) => (value === null || value < 0 ? '-' : value);
const duration = (ms: number | null) => (ms === null || ms < 0 ? '-' : formatDuration(ms));

function topicTable(mirror: MirrorDescription): (string | number)[][] {
  const rows = mirrorRow(mirror).topics.map(({ name, state, partitions, lagRecords, lagMs, faults }) => [
    ...[name, state, partitions],
    ...[count(lagRecords), duration(lagMs), faults.join(',') || '-'],
  ]);
  return [['topic', 'state', 'partitions', 'lag', 'behind', 'fault'], ...rows];
}

function partitionTable({ topics }: MirrorDescription): (string | number)[][] {
  const rows = topics.flatMap(({ name, state, partitions }) =>
    partitions.map((one) => [
      ...[name, one.partition, state],
      ...[one.leader, one.endOffset, one.sourceEndOffset, one.lagRecords].map(count),
      ...[duration(one.lagMs), count(one.promotedOffset), one.fault || '-'],
    ]),
  );
  const heading = ['topic', 'partition', 'state', 'leader', 'end', 'source end', 'lag', 'behind', 'promoted at'];
  return [[...heading, 'fault'], ...rows];
}

function printGroups({ groups, notes }: MirrorDescription): void {
  if (groups.length === 0 && notes.includes(GROUPS_UNKNOWN_NOTE)) return;
  if (groups.length === 0) return printLine('no group has offsets to copy');
  const rows = groups.map(({ group, topic, copied, behind, local, hasSourceMembers }) => [
    ...[group, topic, copied, behind, local],
    hasSourceMembers ? 'yes' : 'no',
  ]);
  printTable([['group', 'topic', 'copied', 'ahead of the copy', 'kept local', 'members on source'], ...rows]);
}

function notesOf(mirror: MirrorDescription): string[] {
  const notes = mirrorRow(mirror).topics.flatMap(({ name, faults: [fault], message, lateRecords }) => {
    if (lateRecords > 0)
      return `${name}: the source has ${lateRecords} offsets that were not copied before the promotion`;
    if (fault !== undefined) return mirrorFaultLines(fault, message, mirror.name, name);
    return message || [];
  });
  const throttled = mirror.topics
    .filter(({ partitions }) => partitions.some(({ isThrottled }) => isThrottled))
    .map(({ name }) => `${name}: throttled by the source, which has a quota for this client`);
  const ofGroups = new Set(mirror.groups.flatMap(({ problems }) => problems));
  return [...notes, ...throttled, ...mirror.notes, ...mirror.problems, ...ofGroups];
}
