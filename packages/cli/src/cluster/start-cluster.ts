import type { ChildProcess } from 'node:child_process';
import { CommandFailure, Exit } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';
import { type Cluster, type ClusterNode, changeCluster } from './cluster-file.ts';
import { type NodeOutput, worthShowing } from './node-output.ts';
import { type CommonSettings, logFileOf, startNode } from './node-process.ts';
import { waitUntilReady } from './readiness.ts';
import { isClosed } from './security-files.ts';
import { stopNodes } from './stop-nodes.ts';

/** One node ended; `lines` are what it said, `signal` is what ended it, if one did. */
export class NodeFailedToStart extends CommandFailure {
  readonly node: ClusterNode;

  constructor(node: ClusterNode, lines: readonly string[], signal: NodeJS.Signals | null, exitCode?: number | null) {
    const [refusal, ...more] = lines.filter((line) => !line.startsWith('{'));
    const halt = lines.findLast((line) => line.includes('"msg":"halted: '));
    const reason = more.length === 0 ? refusal : undefined;
    const end = signal === null ? 'broke down' : `was ended by ${signal}`;
    const told = reason ?? (halt && worthShowing(halt));
    const kind = exitCode === Exit.refused ? 'refused' : 'failed';
    super(kind, told === undefined ? `node ${node.id} ${end}; see ${logFileOf(node)}` : `node ${node.id}: ${told}`);
    this.node = node;
  }
}

/**
 * Starts all nodes at once and resolves when each is unfenced and holds the metadata, or when `signal` aborts. A node
 * that ends before that takes the others down with it: throws a NodeFailedToStart.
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
      waitUntilAllReady(nodes, signal, isClosed(directory)),
      ...starting.map(({ node, child }) => failWhenGone(node, child, outputs.get(node.id)!, started.signal)),
    ]);
    return cluster;
  } catch (error) {
    const nodes = starting.map(({ node }) => node);
    await stopNodes(directory, nodes).catch(() => {}); // on a full disk they end, and nobody can note it
    throw error;
  } finally {
    started.abort();
  }
}

/** One after the other: all must be ready in the end, and asking takes from the nodes the time they start in. */
async function waitUntilAllReady(nodes: readonly ClusterNode[], signal: AbortSignal, hasTls: boolean): Promise<void> {
  for (const { http } of nodes) await waitUntilReady(http, signal, hasTls);
}

/** Never resolves. Of a node that has `started` only the signal is told that ended it; the rest is left to others. */
export function failWhenGone(
  node: ClusterNode,
  child: ChildProcess,
  output: NodeOutput,
  started?: AbortSignal,
): Promise<never> {
  return new Promise((_, reject) => {
    child.once('error', reject);
    child.once('exit', (exitCode, signal) => {
      if (started?.aborted !== true) reject(new NodeFailedToStart(node, output.take(), signal, exitCode));
      else if (signal !== null) printNotice(`node ${node.id} was ended by ${signal}`);
    });
  });
}
