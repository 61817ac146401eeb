import { GROUPS_UNKNOWN_NOTE } from '@moldau/metadata';
import { formatDuration, mirrorTopicRow } from '@moldau/operations';
import { connectMoldau } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import {
  changedLine,
  type SelectionWords,
  selectedTopics,
  selectionOptions,
  selectionPositionals,
} from '../../mirror/selected-topics.ts';
import { printJson, printLine, printNotice, printTable } from '../../terminal/print.ts';

export const options = selectionOptions;

export const help: Help = {
  positionals: selectionPositionals,
  examples: [['Make all topics writable after the source is lost', 'moldau mirror failover old --all']],
};

export async function run(args: Arguments<typeof options, SelectionWords>): Promise<void> {
  const selected = selectedTopics(args);
  await using cluster = await connectMoldau('moldau mirror', args);
  const [before] = await cluster.admin.describeMirrors({ names: [args.name], groups: true });
  const changed = await cluster.admin.failOverMirror(args.name, { topics: selected });
  const isChanged = new Set(changed);
  const topics = before!.topics
    .filter(({ name }) => isChanged.has(name))
    .map((topic) => {
      const { name, lagRecords, lagMs } = mirrorTopicRow(topic);
      const open = topic.partitions.map(({ openTransactions }) => Math.max(0, openTransactions));
      return { name, lagRecords, lagMs, abortedTransactions: open.reduce((sum, count) => sum + count, 0) };
    });
  if (args.json) printJson({ topics });
  else {
    const rows = topics.map(({ name, lagRecords, lagMs, abortedTransactions }) => [
      ...[name, lagRecords ?? 'unknown'],
      ...[lagMs === null ? 'unknown' : formatDuration(lagMs), abortedTransactions],
    ]);
    if (rows.length > 0) printTable([['topic', 'last known lag', 'behind', 'aborted transactions'], ...rows]);
    printLine(changedLine('promoted', changed));
  }
  const groups = before!.groups.filter(({ topic }) => isChanged.has(topic));
  for (const problem of new Set([...before!.problems, ...groups.flatMap(({ problems }) => problems)]))
    printNotice(`warning: ${problem}`);
  if (topics.length > 0 && before!.notes.includes(GROUPS_UNKNOWN_NOTE))
    printNotice('warning: the offsets of some groups may not have been copied; check them before the consumers start');
  if (topics.some(({ abortedTransactions }) => abortedTransactions > 0))
    printNotice('warning: a transaction that was aborted in one partition may be committed in another');
}
