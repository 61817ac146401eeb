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
  /** Set if all nodes of the cluster run in this process. */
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

/** Sets up TLS and peer authentication, or a pass-through for a node without security. Throws for invalid settings. */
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

/** Whether no voters are configured, or only this node, which is also a broker. */
function isOnlyNode(configuration: Configuration): boolean {
  const isBroker = configuration['process.roles'].includes('broker');
  const isThisNode = (voter: string) => isBroker && Number.parseInt(voter, 10) === configuration['node.id'];
  return configuration['controller.quorum.voters'].every(isThisNode);
}

/** Call this only after the node has started, so that a failed start prints nothing but its cause. */
export function warnIfOpen({ configuration, logger }: Guarded, listeners: Listeners): void {
  if (isSecured(listeners)) return;
  const warning = openPortsWarning(listeners);
  if (warning !== undefined) logger.warn(warning);
  if (configuration['authorizer.class.name'] !== '') logger.warn(OPEN_PEER_PORT_WARNING);
}
