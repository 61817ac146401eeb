import type { Cluster, NodeDescription } from '@moldau/client';
import { connectOperator, operatorOptions } from '../../client/as-node.ts';
import { type Arguments, type Help, jsonOption } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { parseNodeIds } from '../../nodes/parse-node-ids.ts';
import { restartByCommand, restartInDirectory } from '../../nodes/restart-methods.ts';
import { nextToRoll, reasonToSkip, rollNode } from '../../nodes/roll-node.ts';
import { RollProgress } from '../../nodes/roll-progress.ts';
import { parseTimeout } from '../../nodes/watch-nodes.ts';
import { formatDuration } from '../../terminal/parse-duration.ts';
import { printJson, printLine, printNotice } from '../../terminal/print.ts';

export const options = {
  ...operatorOptions,
  exec: { type: 'string', describe: 'A shell command that restarts one node, with {host} or {id} in it' },
  timeout: {
    type: 'string',
    default: '10m',
    describe: 'The time limit for each step of a node: its grant, its restart and its catching up',
  },
  'from-start': { type: 'boolean', default: false, describe: 'Do not continue an unfinished roll; restart every node' },
  ...jsonOption,
} as const;

export const help: Help = {
  positionals: { ids: 'Restart only these nodes' },
  notes: [
    'The roll stops at a node that returns with more offline replicas or partitions without a leader than it had, also ' +
      'when you repeat the command. `--from-start` accepts those that a running node has by then.',
    '`--json` prints `{ restarted, skipped, gone }`. Each restarted node has `id` and `ms`. `skipped` has the ids ' +
      'that an earlier run restarted, and `gone` those that the roll leaves out.',
  ],
  examples: [
    ['Restart a local cluster without interrupting its clients', 'moldau node roll --dir data'],
    ['Restart the nodes of other machines', "moldau node roll --exec 'ssh {host} sudo systemctl restart moldau'"],
  ],
};

export async function run(args: Arguments<typeof options, { readonly ids?: readonly string[] }>): Promise<void> {
  const { dir, exec, json, fromStart } = args;
  if (exec === undefined && dir === undefined)
    throw new CommandFailure('usage', 'give --dir for a cluster of moldau up, or a restart command with --exec');
  const method = exec === undefined ? restartInDirectory(dir!) : restartByCommand(exec);
  const [named, timeoutMs] = [parseNodeIds(args.ids ?? []), parseTimeout(args.timeout)];

  await using cluster = await connectOperator('moldau node', args);
  const { clusterId, nodes } = await cluster.admin.describeNodes();
  const gone = named.length > 0 ? [] : nodes.filter((node) => reasonToSkip(node, nodes) !== undefined);
  for (const node of gone)
    printNotice(
      `skipping node ${node.id}: ${reasonToSkip(node, nodes)}; remove it with moldau node decommission ${node.id}`,
    );
  const wanted = selectNodes(nodes, named).filter((node) => !gone.includes(node));
  for (const node of wanted) method.check(node);
  const progress = new RollProgress(clusterId, dir, JSON.stringify([exec, named]), { fromStart });
  const skipped = [...progress.restarted];
  if (skipped.length > 0)
    printNotice(`continuing an unfinished roll, which restarted ${skipped.join(', ')}; --from-start would start over`);

  using interruption = abortOnSignal();
  const restarted: { id: number; ms: number }[] = [];
  const remaining = () => wanted.filter(({ id }) => !progress.restarted.includes(id));
  for (let next = nextToRoll(remaining()); next !== undefined; next = await nextOf(cluster, remaining())) {
    const started = performance.now();
    const ids = await rollNode(cluster, next.id, method, progress, { timeoutMs, signal: interruption.signal });
    const ms = Math.round(performance.now() - started);
    for (const id of ids) {
      progress.add(id);
      restarted.push({ id, ms });
      if (!json) printLine(`node ${id} restarted and caught up in ${formatDuration(ms)}`);
    }
  }
  progress.finish();
  if (json) printJson({ restarted, skipped, gone: gone.map(({ id }) => id) });
}

function selectNodes(nodes: readonly NodeDescription[], named: readonly number[]): NodeDescription[] {
  const members = nodes.filter(({ roles }) => roles.length > 0);
  const unknown = named.find((id) => !members.some((node) => node.id === id));
  if (unknown !== undefined)
    throw new CommandFailure(
      'rejected',
      `there is no node ${unknown}; the nodes are ${members.map(({ id }) => id).join(', ')}`,
    );
  return members.filter(({ id }) => named.length === 0 || named.includes(id));
}

/** Chooses by the present state, because health and quorum leadership change during a roll. */
async function nextOf(cluster: Cluster, remaining: readonly NodeDescription[]): Promise<NodeDescription | undefined> {
  if (remaining.length === 0) return undefined;
  const { nodes } = await cluster.admin.describeNodes();
  return nextToRoll(nodes.filter(({ id, roles }) => roles.length > 0 && remaining.some((node) => node.id === id)));
}

/** Lets an interrupted roll withdraw its request. A second signal ends the process as usual. */
function abortOnSignal(): Disposable & { readonly signal: AbortSignal } {
  const controller = new AbortController();
  const abort = () => controller.abort();
  process.once('SIGINT', abort).once('SIGTERM', abort);
  return { signal: controller.signal, [Symbol.dispose]: () => void process.off('SIGINT', abort).off('SIGTERM', abort) };
}
