import { resolve } from 'node:path';
import { readCluster } from '../cluster/cluster-file.ts';
import { directoryOption } from '../cluster/directory-option.ts';
import { isRunning } from '../cluster/node-process.ts';
import { stopNodes } from '../cluster/stop-nodes.ts';
import { releaseSupervisor } from '../cluster/supervise-cluster.ts';
import type { Arguments, Help } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { printLine } from '../terminal/print.ts';

export const options = directoryOption;

export const help: Help = {
  examples: [['Stop the cluster in ./data', 'moldau down --dir data']],
};

export async function run(args: Arguments<typeof options>): Promise<void> {
  const directory = resolve(args.dir);
  readCluster(directory); // throws if the directory has no cluster
  releaseSupervisor(directory);
  // Read again, because `up --restart` may have just started a node.
  const running = readCluster(directory).nodes.filter(isRunning);
  const stuck = await stopNodes(directory, running);
  if (stuck.length > 0)
    throw new CommandFailure(
      'failed',
      `${stuck.map(({ id }) => `node ${id}`).join(', ')} did not stop in time and had to be killed`,
    );
  printLine(`${running.length} nodes stopped`);
}
