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
import { basename, dirname, join, resolve } from 'node:path';
import { shellWord } from '@moldau/operations/terminal';
import { CommandFailure } from '../command-failure.ts';

/** One node in `cluster.json`. Addresses are `host:port`. */
export interface ClusterNode {
  readonly id: number;
  /** Null while the node is not running. */
  readonly pid: number | null;
  readonly roles: readonly string[];
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  /** Set if the node serves the schema registry. */
  readonly schemaRegistry?: string;
  /** The absolute path of the node's log directory. */
  readonly dir: string;
  /** Set by `moldau node stop` or `kill` until the next start, so that the exit is not taken for a crash. */
  readonly dismissed?: true;
}

/** The number of local nodes that are voters, or the voters of all machines as `id@host:port`. */
export type Voters = number | readonly string[];

export interface Cluster {
  readonly clusterId: string;
  /** If omitted, the voters are the controllers among `nodes`. */
  readonly voters?: Voters;
  /** Set once nodes were added: the ids of the controllers with which the cluster was created. */
  readonly founders?: readonly number[];
  readonly nodes: readonly ClusterNode[];
}

const FILE = 'cluster.json';
/** An update takes less than a millisecond, so a lock this old was left by a process that died. */
const STALE_MS = 1000;

/** Reads `cluster.json`. Returns undefined if there is none, and throws a CommandFailure if it is corrupt. */
export function findCluster(directory: string): Cluster | undefined {
  const file = join(directory, FILE);
  if (!existsSync(file)) return undefined;
  try {
    return JSON.parse(readFileSync(file, 'utf8').replace(/^\ufeff/, '')) as Cluster;
  } catch (error) {
    throw new CommandFailure('rejected', `${file} cannot be read: ${(error as Error).message.replace(/\s+/g, ' ')}`);
  }
}

/** Like `findCluster`, but throws a CommandFailure if the directory has no cluster, or is a copy of another one. */
export function readCluster(directory: string): Cluster {
  const cluster = findCluster(directory);
  if (cluster !== undefined) return checkNotCopied(directory, cluster);
  const where = resolve(directory);
  throw new CommandFailure(
    'rejected',
    `no cluster in ${where}: name its directory with --dir, or start one with moldau up`,
  );
}

/** A copy has the paths, pids and addresses of its original until `moldau up` starts it, so commands would act on that. */
export function checkNotCopied(directory: string, cluster: Cluster): Cluster {
  const original = originalOf(directory, cluster);
  if (original === undefined) return cluster;
  throw new CommandFailure(
    'rejected',
    `${resolve(directory)} is a copy of ${original}, and this command would act on the original; to use the copy, stop the original and run moldau up --dir ${shellWord(directory)}`,
  );
}

/** The directory of which this one is a copy. One that was moved, or is mounted at another path, has none. */
export function originalOf(directory: string, cluster: Cluster): string | undefined {
  const node = cluster.nodes.find(({ dir }) => existsSync(join(directory, basename(dir))));
  if (node === undefined || isInDirectory(node, directory)) return undefined;
  try {
    return findCluster(dirname(node.dir))?.clusterId === cluster.clusterId ? dirname(node.dir) : undefined;
  } catch {
    return dirname(node.dir); // Its file cannot be read, but its nodes may run.
  }
}

/** Whether the node's stored path leads into this directory, also by way of a symbolic link or a bind mount. */
export function isInDirectory({ dir }: ClusterNode, directory: string): boolean {
  try {
    const [stored, given] = [statSync(dirname(dir), { bigint: true }), statSync(directory, { bigint: true })];
    return stored.dev === given.dev && stored.ino === given.ino;
  } catch {
    return false;
  }
}

/**
 * Updates `cluster.json` atomically. The temporary file is created exclusively, so it also locks out other commands.
 */
export function changeCluster(directory: string, change: (cluster: Cluster | undefined) => Cluster): Cluster {
  mkdirSync(directory, { recursive: true });
  const file = join(directory, FILE);
  const next = `${file}.next`;
  const handle = acquireLock(next);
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

/** Stores a node's pid, or null if it has stopped. If `was` is given, does nothing unless that is the stored pid. */
export function changePid(directory: string, id: number, pid: number | null, was?: number): void {
  changeNode(directory, id, (node) => {
    if (was !== undefined && node.pid !== was) return node;
    const { dismissed: _, ...running } = node;
    return { ...(pid === null ? node : running), pid };
  });
}

/** Marks a node before it is stopped on purpose, so that `moldau up --restart` does not restart it. */
export function markStopped(directory: string, id: number): void {
  try {
    changeNode(directory, id, (node) => ({ ...node, dismissed: true }));
  } catch {
    // The disk is full. The node must stop anyway, and a restart could not store its pid either.
  }
}

function changeNode(directory: string, id: number, change: (node: ClusterNode) => ClusterNode): void {
  changeCluster(directory, (cluster = readCluster(directory)) => ({
    ...cluster,
    nodes: cluster.nodes.map((node) => (node.id === id ? change(node) : node)),
  }));
}

function acquireLock(path: string): number {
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

/** Removes a stale lock. If another command has just replaced it with a fresh lock, that lock is put back. */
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
