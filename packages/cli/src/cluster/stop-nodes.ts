import { pushAll } from '@moldau/core';
import { type ClusterNode, changePid } from './cluster-file.ts';
import { signalNode, waitUntilGone } from './node-process.ts';

/** How long all nodes together get to stop before they are killed, so that a shutdown always ends within 15 s. */
const TIMEOUT_MS = 14_000;
const ORDER = ['broker', 'broker,controller', 'controller'];

/**
 * Stops nodes with a controlled shutdown. Controllers stop last, because brokers need them for it. Resolves to the
 * nodes that did not stop in time and were killed.
 */
export async function stopNodes(directory: string, nodes: readonly ClusterNode[]): Promise<ClusterNode[]> {
  const end = performance.now() + TIMEOUT_MS;
  const stuck: ClusterNode[] = [];
  for (const group of ORDER.map((wanted) => nodes.filter(({ roles }) => String(roles) === wanted))) {
    for (const node of group) {
      signalNode(node, 'SIGCONT'); // a paused process handles no other signal
      signalNode(node, 'SIGINT'); // after SIGTERM the node might wait for controlled.shutdown.safe.wait.ms
    }
    pushAll(stuck, await waitUntilGone(group, end - performance.now()));
  }
  await killNodes(directory, stuck);
  for (const { id } of nodes) changePid(directory, id, null);
  return stuck;
}

/** Sends SIGKILL, and resolves when the processes have exited. */
export async function killNodes(directory: string, nodes: readonly ClusterNode[]): Promise<void> {
  for (const node of nodes) signalNode(node, 'SIGKILL');
  await waitUntilGone(nodes, Number.POSITIVE_INFINITY);
  for (const { id } of nodes) changePid(directory, id, null);
}
