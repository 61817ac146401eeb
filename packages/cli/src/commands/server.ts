import { fileURLToPath } from 'node:url';
import { serverProgram } from '../cluster/server-program.ts';
import type { Arguments } from '../command.ts';

export const options = {
  set: { type: 'array', string: true, default: [] as string[], describe: 'One setting: name=value' },
  'add-scram': {
    type: 'array',
    string: true,
    default: [] as string[],
    describe: 'A user of a new cluster: SCRAM-SHA-512=[name=alice,password=…], or @FILE [$MOLDAU_ADD_SCRAM]',
  },
} as const;

/** Becomes the node's own program, which reads the rest of the command line itself. */
export async function run(args: Arguments<typeof options, { readonly file?: string }>): Promise<never> {
  const program = serverProgram();
  const sets = [
    ...args.set.flatMap((set) => ['--set', set]),
    ...args.addScram.flatMap((user) => ['--add-scram', user]),
  ];
  process.argv = [process.execPath, fileURLToPath(program), ...(args.file === undefined ? [] : [args.file]), ...sets];
  await import(program.href);
  return new Promise(() => {});
}
