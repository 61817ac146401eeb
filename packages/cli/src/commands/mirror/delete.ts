import { SCHEMAS_TOPIC } from '@moldau/core';
import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { printLine, printNotice } from '../../terminal/print.ts';

export const options = connectOptions;

export const help: Help = {
  positionals: { name: 'The name of the mirror' },
  examples: [['Forget the source after all topics are promoted', 'moldau mirror delete old']],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectMoldau('moldau mirror', args);
  const [before] = await cluster.admin.describeMirrors({ names: [args.name] }).catch(() => []);
  await cluster.admin.deleteMirror(args.name);
  printLine(`deleted mirror ${args.name}`);
  if (before?.problems.some((problem) => problem.includes(`has not copied ${SCHEMAS_TOPIC}`)))
    printNotice(
      "warning: the schema registry is now writable without the source's schemas; run moldau schemas skip-ids before producers start",
    );
}
