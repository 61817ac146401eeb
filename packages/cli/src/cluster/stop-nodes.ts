import { pushAll } from '@moldau/core';
import { type ClusterNode, changePid } from './cluster-file.ts';
import { signalNode, waitUntilGone } from './node-process.ts';

/** A node gives up moving its leaderships after a few seconds, and all must be over within 15. */
const PATIENCE_MS = 14_000;
const ORDER = ['broker', 'broker,controller', 'controller'];

/**
 * Controlled shutdown, voters last: brokers ask a controller to let them go. Resolves to those that did not manage it in
 * time and were killed.
 */
export async function stopNodes(directory: string, nodes: readonly ClusterNode[]): Promise<ClusterNode[]> {
  const end = performance.now() + PATIENCE_MS;
  const stuck: ClusterNode[] = [];
  for (const group of ORDER.map((wanted) => nodes.filter(({ roles }) => String(roles) === wanted))) {
    for (const node of group) {
      signalNode(node, 'SIGCONT'); // a paused one would not hear the other
      signalNode(node, 'SIGTERM');
    }
    pushAll(stuck, await waitUntilGone(group, end - performance.now()));
  }
  await killNodes(directory, stuck);
  for (const { id } of nodes) changePid(directory, id, null);
  return stuck;
}

/** Resolves when their processes are gone. */
export async function killNodes(directory: string, nodes: readonly ClusterNode[]): Promise<void> {
  for (const node of nodes) signalNode(node, 'SIGKILL');
  await waitUntilGone(nodes, Number.POSITIVE_INFINITY);
  for (const { id } of nodes) changePid(directory, id, null);
}
