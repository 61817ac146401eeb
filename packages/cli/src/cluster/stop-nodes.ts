import { pushAll } from '@moldau/core';
import { type ClusterNode, changePid } from './cluster-file.ts';
import { isRunning, signalNode, waitUntilGone } from './node-process.ts';
import { responds } from './readiness.ts';

/**
 * A node ends its own shutdown if that makes no progress. It cannot while its event loop is blocked, so a node whose
 * HTTP port has not responded for this long is killed.
 */
const SILENCE_MS = 14_000;
const PROBE_INTERVAL_MS = 1000;
const ORDER = ['broker', 'broker,controller', 'controller'];

/**
 * Stops nodes with a controlled shutdown. Controllers stop last, because brokers need them for it. Resolves to the
 * nodes that no longer responded and were killed.
 */
export async function stopNodes(directory: string, nodes: readonly ClusterNode[]): Promise<ClusterNode[]> {
  const stuck: ClusterNode[] = [];
  for (const group of ORDER.map((wanted) => nodes.filter(({ roles }) => String(roles) === wanted))) {
    for (const node of group) {
      signalNode(node, 'SIGCONT'); // a paused process handles no other signal
      signalNode(node, 'SIGINT'); // after SIGTERM the node might wait for controlled.shutdown.safe.wait.ms
    }
    const haveExited = await Promise.all(group.map(waitWhileResponding));
    pushAll(
      stuck,
      group.filter((_, i) => !haveExited[i]),
    );
  }
  await killNodes(directory, stuck);
  for (const { id } of nodes) changePid(directory, id, null);
  return stuck;
}

/** Resolves to whether the node has exited. */
async function waitWhileResponding(node: ClusterNode): Promise<boolean> {
  let respondedAt = performance.now();
  while ((await waitUntilGone([node], PROBE_INTERVAL_MS)).length > 0) {
    if (await responds(node.http, SILENCE_MS - (performance.now() - respondedAt))) respondedAt = performance.now();
    else if (performance.now() - respondedAt >= SILENCE_MS) return !isRunning(node);
  }
  return true;
}

/** Sends SIGKILL, and resolves when the processes have exited. */
export async function killNodes(directory: string, nodes: readonly ClusterNode[]): Promise<void> {
  for (const node of nodes) signalNode(node, 'SIGKILL');
  await waitUntilGone(nodes, Number.POSITIVE_INFINITY);
  for (const { id } of nodes) changePid(directory, id, null);
}
