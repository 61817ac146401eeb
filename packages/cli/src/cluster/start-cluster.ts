import type { ChildProcess } from 'node:child_process';
import { CommandFailure, Exit } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';
import { type Cluster, type ClusterNode, changeCluster } from './cluster-file.ts';
import { formatWarning, type NodeOutput } from './node-output.ts';
import { type CommonSettings, logFileOf, startNode } from './node-process.ts';
import { waitUntilReady } from './readiness.ts';
import { requiresAuthentication } from './security-files.ts';
import { stopNodes } from './stop-nodes.ts';

/** A node exited during startup. `lines` are its output, and `signal` is the signal that killed it, if any. */
export class NodeFailedToStart extends CommandFailure {
  readonly node: ClusterNode;

  constructor(node: ClusterNode, lines: readonly string[], signal: NodeJS.Signals | null, exitCode?: number | null) {
    const [firstLine, ...more] = lines.filter((line) => !line.startsWith('{'));
    const halt = lines.findLast((line) => line.includes('"msg":"halted: '));
    const reason = more.length === 0 ? firstLine : undefined;
    const end = signal === null ? 'exited during startup' : `was killed by ${signal}`;
    const cause = reason ?? (halt && formatWarning(halt));
    const kind = exitCode === Exit.rejected ? 'rejected' : 'failed';
    super(kind, cause === undefined ? `node ${node.id} ${end}; see ${logFileOf(node)}` : `node ${node.id}: ${cause}`);
    this.node = node;
  }
}

/**
 * Starts all nodes in parallel. Resolves when each is unfenced and has loaded the metadata, or when `signal` aborts. If
 * a node exits before that, stops the others and throws a NodeFailedToStart.
 */
export async function startCluster(
  directory: string,
  stopped: Cluster,
  common: CommonSettings,
  outputs: ReadonlyMap<number, NodeOutput>,
  signal: AbortSignal,
): Promise<Cluster> {
  const starting: { readonly node: ClusterNode; readonly child: ChildProcess }[] = [];
  const started = new AbortController();
  try {
    for (const node of stopped.nodes) {
      const child = startNode(stopped, node, common);
      starting.push({ node: { ...node, pid: child.pid ?? null }, child });
    }
    const nodes = starting.map(({ node }) => node);
    const cluster = changeCluster(directory, () => ({ ...stopped, nodes }));
    await Promise.race([
      waitUntilAllReady(nodes, signal, requiresAuthentication(directory)),
      ...starting.map(({ node, child }) => rejectOnExit(node, child, outputs.get(node.id)!, started.signal)),
    ]);
    return cluster;
  } catch (error) {
    const nodes = starting.map(({ node }) => node);
    // On a full disk the nodes stop, but `cluster.json` cannot be updated.
    await stopNodes(directory, nodes).catch(() => {});
    throw error;
  } finally {
    started.abort();
  }
}

/** Probes one node at a time, because parallel probes would take CPU time from the starting nodes. */
async function waitUntilAllReady(nodes: readonly ClusterNode[], signal: AbortSignal, hasTls: boolean): Promise<void> {
  for (const { id, http } of nodes) {
    const warning = await waitUntilReady(http, signal, hasTls);
    if (warning !== undefined) printNotice(`warning: node ${id} ${warning}`);
  }
}

/**
 * Rejects if the node exits during startup, and never resolves. `started` aborts when startup is over; from then on,
 * this only prints a notice if a signal kills the node.
 */
export function rejectOnExit(
  node: ClusterNode,
  child: ChildProcess,
  output: NodeOutput,
  started?: AbortSignal,
): Promise<never> {
  return new Promise((_, reject) => {
    child.once('error', reject);
    child.once('exit', (exitCode, signal) => {
      if (started?.aborted !== true) reject(new NodeFailedToStart(node, output.take(), signal, exitCode));
      else if (signal !== null) printNotice(`node ${node.id} was killed by ${signal}`);
    });
  });
}
