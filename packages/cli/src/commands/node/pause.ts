import { directoryOption } from '../../cluster/directory-option.ts';
import { runningNode } from '../../cluster/named-node.ts';
import { signalNode } from '../../cluster/node-process.ts';
import type { Arguments, Help } from '../../command.ts';
import { parseDuration } from '../../terminal/parse-duration.ts';

export const options = {
  ...directoryOption,
  for: { type: 'string', describe: 'Wait for this long, such as 500ms or 15s, then resume the node' },
} as const;

export const help: Help = {
  positionals: { id: 'The node id' },
  examples: [['Freeze node 2 for half a second', 'moldau node pause 2 --for 500ms']],
};

/** Freezes the process with SIGSTOP. With `--for`, resumes it after that time or on Ctrl-C. */
export async function run(args: Arguments<typeof options, { readonly id: string }>): Promise<void> {
  const pauseMs = args.for === undefined ? undefined : parseDuration('for', args.for);
  const { node } = runningNode(args);
  signalNode(node, 'SIGSTOP');
  if (pauseMs === undefined) return;
  await new Promise<void>((resolve) => {
    const timer = setTimeout(resolve, pauseMs);
    for (const signal of ['SIGINT', 'SIGTERM'])
      process.once(signal, () => {
        clearTimeout(timer);
        resolve();
      });
  });
  signalNode(node, 'SIGCONT');
}
