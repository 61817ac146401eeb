import { resolve } from 'node:path';
import { shellWord } from '@moldau/operations/terminal';
import { CommandFailure } from '../command-failure.ts';
import { type Cluster, type ClusterNode, readCluster } from './cluster-file.ts';
import { isRunning } from './node-process.ts';

export interface NamedNode {
  readonly directory: string;
  readonly cluster: Cluster;
  readonly node: ClusterNode;
}

/** Looks up the node of `moldau node … ID --dir DIR`. Throws a CommandFailure if it does not exist. */
export function namedNode({ dir, id }: { readonly dir: string; readonly id: string }): NamedNode {
  const directory = resolve(dir);
  const cluster = readCluster(directory);
  const node = cluster.nodes.find((node) => String(node.id) === id);
  if (node !== undefined) return { directory, cluster, node };
  const ids = cluster.nodes.map(({ id }) => id).join(', ');
  throw new CommandFailure('rejected', `no node ${id} in ${directory}; its nodes are ${ids}`);
}

/** Like `namedNode`, and throws if the node is not running. */
export function runningNode(args: { readonly dir: string; readonly id: string }): NamedNode {
  const named = namedNode(args);
  if (isRunning(named.node)) return named;
  throw new CommandFailure(
    'rejected',
    `node ${args.id} is not running; start it with moldau node start ${args.id} --dir ${shellWord(args.dir)}`,
  );
}
