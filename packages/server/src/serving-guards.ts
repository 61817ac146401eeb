// When a node that has just started may serve users. The server and the simulator both apply these rules.
import type { MoldauNode } from './node.ts';

/**
 * Whether the node has caught up with the metadata. Until it has done so once, its users and ACLs may be stale, so it
 * serves neither the console, nor the schema registry, nor protected metrics.
 */
export function isCaughtUp(node: MoldauNode): boolean {
  return (
    node.broker?.lifecycle.wasActive ?? (node.isReady && node.loader.loadedOffset >= node.quorum.status().highWatermark)
  );
}

/**
 * Whether a client listener may serve a new connection. A broker that has not caught up would report that topics do not
 * exist, and apply old ACLs (W16). The listener then closes the connection, so that the client tries another node.
 */
export function acceptsClients(node: MoldauNode): boolean {
  return node.broker === undefined || isCaughtUp(node);
}
