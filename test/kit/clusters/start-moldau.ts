import { readCluster } from '../../../packages/cli/src/cluster/cluster-file.ts';
import { signalNode, waitUntilGone } from '../../../packages/cli/src/cluster/node-process.ts';
import { ScratchCluster } from './scratch-cluster.ts';
import { type Durability, type Launch, PARTITIONS, type Settings, type System } from './system.ts';

const GONE_WITHIN_MS = 60_000;

export async function startMoldau(
  nodes: number,
  durability: Durability,
  settings: Settings = {},
  launch: Launch & { readonly checkout?: string } = {},
): Promise<System> {
  const more = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  const sets = [`log.durability=${durability}`, `num.partitions=${PARTITIONS}`, ...more];
  const options = ['--nodes', String(nodes), ...sets.flatMap((set) => ['--set', set])];
  const launchedAt = performance.now();
  const cluster = await ScratchCluster.start(options, undefined, launch);
  const start = (id: number) => cluster.command('node', 'start', String(id));
  return {
    name: 'moldau',
    bootstrap: cluster.bootstrap,
    get pids() {
      return cluster.nodes.map(({ pid }) => pid);
    },
    directories: cluster.nodes.map(({ dir }) => dir),
    launchedAt,
    async kill(id) {
      const node = readCluster(cluster.directory).nodes[id - 1]!;
      signalNode(node, 'SIGKILL');
      await waitUntilGone([node], GONE_WITHIN_MS);
    },
    start,
    async restart() {
      for (const { id } of cluster.nodes) await cluster.command('node', 'stop', String(id));
      await Promise.all(cluster.nodes.map(({ id }) => start(id))); // a voter is not ready before its quorum is
    },
    stop: () => cluster.stop(),
  };
}
