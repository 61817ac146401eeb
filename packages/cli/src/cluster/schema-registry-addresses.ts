import { splitAddress } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { DEFAULT_PORT, NODE_STEP, type NodeAddresses, PORT_MAX } from './free-ports.ts';
import type { NodeRoles } from './node-roles.ts';

/** The port at which clients of Confluent's API expect a local registry. */
const USUAL_PORT = 8081;
/** The three ports after a client port are for peers, HTTP and the console. */
const PORT_STEP = 4;

/**
 * Gives each broker an address for the schema registry. Without `firstPort`, only a cluster on the default ports gets
 * 8081, so that clusters with different `--port` can share a machine.
 */
export function withSchemaRegistry(
  addresses: readonly NodeAddresses[],
  nodes: readonly NodeRoles[],
  firstPort?: number,
): NodeAddresses[] {
  const portOf = (address: string) => splitAddress(address).port;
  const first = firstPort ?? (portOf(addresses[0]!.client) === DEFAULT_PORT ? USUAL_PORT : undefined);
  const assigned = new Set(addresses.flatMap(({ client, peer, http }) => [client, peer, http].map(portOf)));
  let brokers = 0;
  return addresses.map((own, index) => {
    const { id, roles } = nodes[index]!;
    if (!roles.includes('broker')) return own;
    const port = first === undefined ? portOf(own.client) + PORT_STEP : first + brokers++ * NODE_STEP;
    if (port < 1 || port > PORT_MAX || assigned.has(port)) {
      const reason = assigned.has(port) ? 'another listener of the cluster has' : `is not from 1 to ${PORT_MAX}`;
      throw new CommandFailure(
        'usage',
        `the schema registry of node ${id} would get port ${port}, which ${reason}; choose another --schema-registry-port`,
      );
    }
    return { ...own, schemaRegistry: own.client.replace(/\d+$/, String(port)) };
  });
}
