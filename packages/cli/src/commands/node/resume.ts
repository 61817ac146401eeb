import { directoryOption } from '../../cluster/directory-option.ts';
import { runningNode } from '../../cluster/named-node.ts';
import { signalNode } from '../../cluster/node-process.ts';
import type { Arguments, Help } from '../../command.ts';

export const options = directoryOption;

export const help: Help = {
  positionals: { id: 'The node id' },
  examples: [['Resume node 2', 'moldau node resume 2']],
};

export async function run(args: Arguments<typeof options, { readonly id: string }>): Promise<void> {
  signalNode(runningNode(args).node, 'SIGCONT');
}
