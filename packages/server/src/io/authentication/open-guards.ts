import type { Configuration, Logger, Metrics } from '@moldau/core';
import type { Listeners } from '../../listeners.ts';
import { isSecured, OPEN_PEER_PORT_WARNING, openPortsWarning } from '../../port-security.ts';
import type { PortGuards } from './port-guards.ts';
import type { SecurityTimeouts } from './security-timeouts.ts';

export type Guards = Pick<PortGuards, 'listener' | 'peers' | 'follow' | 'look' | 'close' | 'hasCertificates'> &
  Partial<Pick<PortGuards, 'secure'>>;

interface Guarded {
  readonly configuration: Configuration;
  readonly logger: Logger;
  /** Given where all nodes of the cluster are in this process. */
  readonly neighbours?: unknown;
  readonly timeouts?: SecurityTimeouts;
}

const unguarded: Guards = {
  hasCertificates: false,
  listener: (_name, port) => port,
  peers: (port) => port,
  follow() {},
  look: async () => {},
  close() {},
};

/** What stands before the ports: nothing for a node without security. Throws a StartRefused. */
export async function openGuards(
  { configuration, logger, neighbours, timeouts = {} }: Guarded,
  listeners: Listeners,
  metrics: Metrics,
): Promise<Guards> {
  if (!isSecured(listeners)) return unguarded;
  const { PortGuards } = await import('./port-guards.ts');
  const isWholeCluster = neighbours !== undefined || isOnlyNode(configuration);
  return new PortGuards({ configuration, listeners, logger, metrics, isWholeCluster, timeouts });
}

/** No voters are named, or only this node, which is also a broker. */
function isOnlyNode(configuration: Configuration): boolean {
  const isBroker = configuration['process.roles'].includes('broker');
  const isThisNode = (voter: string) => isBroker && Number.parseInt(voter, 10) === configuration['node.id'];
  return configuration['controller.quorum.voters'].every(isThisNode);
}

/** Not before the node serves: a start that is refused says nothing but why. */
export function warnIfOpen({ configuration, logger }: Guarded, listeners: Listeners): void {
  if (isSecured(listeners)) return;
  const warning = openPortsWarning(listeners);
  if (warning !== undefined) logger.warn(warning);
  if (configuration['authorizer.class.name'] !== '') logger.warn(OPEN_PEER_PORT_WARNING);
}
