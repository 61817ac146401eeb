// Moldau as production runs it: the npm package is installed, and each node is a `moldau server`.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { replicationDefaults } from '../../../packages/cli/src/cluster/common-settings.ts';
import type { LaunchOptions, NodeProcess } from '../../kit/clusters/node-process.ts';
import { ProcessCluster, votersSetting } from '../../kit/clusters/process-cluster.ts';
import type { Launch, Settings, System } from '../../kit/clusters/system.ts';
import { install } from '../../kit/installation.ts';
import { projectWith } from '../../kit/package/new-project.ts';
import { root, tarballs } from '../../kit/package/tarballs.ts';

export interface InstalledLaunch extends Launch {
  /** The checkout whose package runs. The default is this one. */
  readonly checkout?: string | undefined;
  /** Starts the package's server program with exactly these flags of Node, instead of `moldau server`. */
  readonly nodeFlags?: readonly string[] | undefined;
}

/** The project in which the package of each checkout is installed. */
const installed = new Map<string, Promise<string>>();

/** Packs the checkout and installs its package in a project that lasts until this process exits. */
export function installMoldau(checkout: string = root): Promise<string> {
  if (!installed.has(checkout)) installed.set(checkout, packAndInstall(checkout));
  return installed.get(checkout)!;
}

async function packAndInstall(checkout: string): Promise<string> {
  await install(process.execPath, [join(checkout, 'scripts/pack.ts')]);
  const project = projectWith([tarballs(checkout)[0]!]);
  process.once('exit', () => rmSync(project, { recursive: true, force: true }));
  return project;
}

/** Starts nodes that are all brokers and voters, and resolves when they are ready. */
export async function startInstalled(count: number, settings: Settings, launch: InstalledLaunch): Promise<System> {
  const options = launchOptions(await installMoldau(launch.checkout), launch);
  const replication = Object.fromEntries(replicationDefaults(count).lines.map((line) => line.split('=')));
  const cluster = new ProcessCluster();
  const start = (node: NodeProcess) => node.launch(options).ready();
  try {
    for (let id = 1; id <= count; id++) {
      const ports = launch.port ? { ports: [0, 100, 200].map((above) => launch.port! + above + id - 1) } : {};
      await cluster.add(id, { ...replication, ...settings }, ports);
    }
    const { nodes } = cluster;
    for (const node of nodes) node.configure({ ...votersSetting(nodes), 'controller.quorum.founding': 'all' });
    const launchedAt = performance.now();
    await Promise.all(nodes.map(start));
    return {
      name: 'moldau',
      bootstrap: cluster.bootstrap,
      get pids() {
        return cluster.pids;
      },
      directories: nodes.map(({ dir }) => dir),
      launchedAt,
      kill: async (id) => void (await cluster.node(id).end()),
      start: (id) => start(cluster.node(id)),
      async restart() {
        for (const node of nodes) await node.end('SIGTERM');
        await Promise.all(nodes.map(start));
      },
      stop: () => cluster.close(),
    };
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

/** The scripts of a checkout set two variables of Node that a service does not have. */
function launchOptions(project: string, { nodeFlags, prefix = [], env }: InstalledLaunch): LaunchOptions {
  const service = { ...env, NODE_COMPILE_CACHE: undefined, UV_THREADPOOL_SIZE: undefined };
  if (nodeFlags === undefined) return { program: join(project, 'node_modules/.bin/moldau'), prefix, env: service };
  const program = join(project, 'node_modules/moldau/lib/server.js');
  return { program, nodeFlags, prefix, env: { ...service, UV_THREADPOOL_SIZE: '16' } }; // as the command sets it
}
