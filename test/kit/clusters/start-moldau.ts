import { ProcessCluster } from './process-cluster.ts';
import { type Durability, type Launch, PARTITIONS, type Settings, type System } from './system.ts';

export async function startMoldau(
  nodes: number,
  durability: Durability,
  settings: Settings = {},
  launch: Omit<Launch, 'prefix'> = {},
): Promise<System> {
  const more = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  const sets = [`log.durability=${durability}`, `num.partitions=${PARTITIONS}`, ...more];
  const options = ['--nodes', String(nodes), ...sets.flatMap((set) => ['--set', set])];
  const launchedAt = performance.now();
  const cluster = await ProcessCluster.up(options, launch);
  return {
    name: 'moldau',
    bootstrap: cluster.bootstrap,
    get pids() {
      return cluster.pids;
    },
    directories: cluster.nodes.map(({ dir }) => dir),
    launchedAt,
    kill: async (id) => void (await cluster.node(id).end()),
    start: (id) => cluster.start(id),
    async restart() {
      for (const { id } of cluster.nodes) await cluster.stop(id);
      await Promise.all(cluster.nodes.map(({ id }) => cluster.start(id))); // a voter is not ready before its quorum is
    },
    stop: () => cluster.close(),
  };
}
