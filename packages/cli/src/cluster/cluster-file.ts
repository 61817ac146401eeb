import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { CommandFailure } from '../command-failure.ts';

/** What `cluster.json` says of one node. Addresses are `host:port`. */
export interface ClusterNode {
  readonly id: number;
  /** null while it does not run. */
  readonly pid: number | null;
  readonly roles: readonly string[];
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  /** Absolute; holds the node's Kafka directories. */
  readonly dir: string;
  /** There from `moldau node stop` or `kill` until it runs again: it has not ended by itself. */
  readonly dismissed?: true;
}

/** How many of the nodes of this machine vote, or the voters of all machines as `id@host:port`. */
export type Voters = number | readonly string[];

export interface Cluster {
  readonly clusterId: string;
  /** Left out: the controllers among `nodes`. */
  readonly voters?: Voters;
  readonly nodes: readonly ClusterNode[];
}

const FILE = 'cluster.json';
/** A change takes less than a millisecond; whoever holds the file longer has died over it. */
const STALE_MS = 1000;

/** undefined when no cluster was ever started there. Throws a CommandFailure for a damaged file. */
export function findCluster(directory: string): Cluster | undefined {
  const file = join(directory, FILE);
  if (!existsSync(file)) return undefined;
  try {
    return JSON.parse(readFileSync(file, 'utf8').replace(/^\ufeff/, '')) as Cluster;
  } catch (error) {
    throw new CommandFailure('refused', `${file} cannot be read: ${(error as Error).message.replace(/\s+/g, ' ')}`);
  }
}

/** Throws a CommandFailure that names the directory when there is none. */
export function readCluster(directory: string): Cluster {
  const cluster = findCluster(directory);
  if (cluster !== undefined) return cluster;
  const where = resolve(directory);
  throw new CommandFailure(
    'refused',
    `no cluster in ${where}: name its directory with --dir, or start one with moldau up`,
  );
}

/** Several commands change the file at once, so the new one is also the lock: who creates it may write. */
export function changeCluster(directory: string, change: (cluster: Cluster | undefined) => Cluster): Cluster {
  mkdirSync(directory, { recursive: true });
  const file = join(directory, FILE);
  const next = `${file}.next`;
  const handle = createAlone(next);
  try {
    const cluster = change(findCluster(directory));
    writeFileSync(handle, `${JSON.stringify(cluster, undefined, 2)}\n`);
    renameSync(next, file);
    return cluster;
  } catch (error) {
    unlinkSync(next);
    throw error;
  } finally {
    closeSync(handle);
  }
}

/** Notes where a node runs now, or null for nowhere; not if `was` is given and it is another process by now. */
export function changePid(directory: string, id: number, pid: number | null, was?: number): void {
  changeNode(directory, id, (node) => {
    if (was !== undefined && node.pid !== was) return node;
    const { dismissed: _, ...running } = node;
    return { ...(pid === null ? node : running), pid };
  });
}

/** Before a node is told to end, so that `moldau up --restart` leaves it so. */
export function dismissNode(directory: string, id: number): void {
  try {
    changeNode(directory, id, (node) => ({ ...node, dismissed: true }));
  } catch {
    // The disk is full: the node has to end all the same, and nobody can note another start either.
  }
}

function changeNode(directory: string, id: number, change: (node: ClusterNode) => ClusterNode): void {
  changeCluster(directory, (cluster = readCluster(directory)) => ({
    ...cluster,
    nodes: cluster.nodes.map((node) => (node.id === id ? change(node) : node)),
  }));
}

function createAlone(path: string): number {
  for (;;) {
    try {
      return openSync(path, 'wx');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
      if (isStale(path)) removeStale(path);
      else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

function isStale(lock: string): boolean {
  const { mtimeMs } = statSync(lock, { throwIfNoEntry: false }) ?? {};
  return mtimeMs !== undefined && Date.now() - mtimeMs > STALE_MS;
}

/** Another command may have done the same a moment ago and hold the lock by now: that one is put back. */
export function removeStale(lock: string): void {
  const taken = `${lock}.${process.pid}`;
  try {
    renameSync(lock, taken);
    if (isStale(taken)) unlinkSync(taken);
    else renameSync(taken, lock);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
