import { dismissNode } from '../../cluster/cluster-file.ts';
import { directoryOption } from '../../cluster/directory-option.ts';
import { runningNode } from '../../cluster/named-node.ts';
import { killNodes } from '../../cluster/stop-nodes.ts';
import type { Arguments } from '../../command.ts';

export const options = directoryOption;

/** Returns when the process is gone. */
export async function run(args: Arguments<typeof options, { readonly id: string }>): Promise<void> {
  const { directory, node } = runningNode(args);
  dismissNode(directory, node.id);
  await killNodes(directory, [node]);
}
