import { connectMoldau } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import {
  changedLine,
  type SelectionWords,
  selectedTopics,
  selectionOptions,
  selectionPositionals,
} from '../../mirror/selected-topics.ts';
import { printJson, printLine, printNotice } from '../../terminal/print.ts';

export const options = {
  ...selectionOptions,
  force: {
    type: 'boolean',
    default: false,
    describe: 'Continue after the fault deletions-missed; deleted keys may then remain',
  },
} as const;

export const help: Help = {
  positionals: selectionPositionals,
  examples: [['Continue after a pause, and retry after faults', 'moldau mirror resume old --all']],
};

export async function run(args: Arguments<typeof options, SelectionWords>): Promise<void> {
  const selected = selectedTopics(args);
  await using cluster = await connectMoldau('moldau mirror', args);
  const topics = await cluster.admin.resumeMirror(args.name, { topics: selected, force: args.force });
  if (args.json) printJson({ topics });
  else printLine(changedLine('resumed', topics));
  const [mirror] = await cluster.admin.describeMirrors({ names: [args.name] });
  for (const note of mirror!.notes) printNotice(`warning: ${note}`);
}
