import { directoryOption } from '../../cluster/directory-option.ts';
import { namedNode } from '../../cluster/named-node.ts';
import { isRunning } from '../../cluster/node-process.ts';
import { restartNode } from '../../cluster/restart-node.ts';
import type { Arguments, Help } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { printNotice } from '../../terminal/print.ts';

export const options = directoryOption;

export const help: Help = {
  positionals: { id: 'The node id' },
  examples: [['Restart node 2 after it has stopped', 'moldau node start 2']],
};

/** Returns when the node is unfenced. */
export async function run(args: Arguments<typeof options, { readonly id: string }>): Promise<void> {
  const { directory, cluster, node } = namedNode(args);
  if (isRunning(node)) throw new CommandFailure('rejected', `node ${node.id} is already running, pid ${node.pid}`);
  for (const warning of await restartNode(directory, cluster, node)) printNotice(`warning: ${warning}`);
}
