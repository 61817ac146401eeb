import { connectMoldau, connectOptions } from '../../client/connect-options.ts';
import type { Arguments, Help } from '../../command.ts';
import { printLine } from '../../terminal/print.ts';

export const options = connectOptions;

export const help: Help = {
  positionals: { name: 'The name of the mirror' },
  examples: [['Forget the source after all topics are promoted', 'moldau mirror delete old']],
};

export async function run(args: Arguments<typeof options, { readonly name: string }>): Promise<void> {
  await using cluster = await connectMoldau('moldau mirror', args);
  await cluster.admin.deleteMirror(args.name);
  printLine(`deleted mirror ${args.name}`);
}
