import type { Configuration, Logger, Metrics } from '@moldau/core';
import type { Listeners } from '../../listeners.ts';
import { isSecured, OPEN_PEER_PORT_WARNING, openPortsWarning, registryPortWarning } from '../../port-security.ts';
import type { NodeKeys } from '../../settings-check.ts';
import { readAppliedStores } from './applied-stores.ts';
import type { SecuredPorts } from './secured-ports.ts';
import type { SecurityTimeouts } from './security-timeouts.ts';

export type PortSecurity = Pick<
  SecuredPorts,
  'listener' | 'peers' | 'follow' | 'reload' | 'close' | 'hasCertificates'
> &
  Partial<Pick<SecuredPorts, 'secure'>> & { readonly keys?: NodeKeys };

interface PortSecurityOptions {
  readonly configuration: Configuration;
  readonly logger: Logger;
  /** Set if all nodes of the cluster run in this process. */
  readonly inProcess?: unknown;
  readonly timeouts?: SecurityTimeouts;
}

const noSecurity: PortSecurity = {
  hasCertificates: false,
  listener: (_name, port) => port,
  peers: (port) => port,
  follow() {},
  reload: async () => {},
  close() {},
};

/** Sets up TLS and peer authentication, or a pass-through for a node without security. Throws for invalid settings. */
export async function openPortSecurity(
  { configuration, logger, inProcess, timeouts = {} }: PortSecurityOptions,
  listeners: Listeners,
  metrics: Metrics,
  directory: string | undefined,
): Promise<PortSecurity> {
  if (!isSecured(listeners)) return noSecurity;
  const { SecuredPorts } = await import('./secured-ports.ts');
  const isWholeCluster = inProcess !== undefined || isOnlyNode(configuration);
  const applied = directory === undefined ? {} : readAppliedStores(directory).settings;
  return new SecuredPorts({ configuration, listeners, logger, metrics, isWholeCluster, timeouts, applied });
}

/** Whether no voters are configured, or only this node, which is also a broker. */
function isOnlyNode(configuration: Configuration): boolean {
  const isBroker = configuration['process.roles'].includes('broker');
  const isThisNode = (voter: string) => isBroker && Number.parseInt(voter, 10) === configuration['node.id'];
  return configuration['controller.quorum.voters'].every(isThisNode);
}

/** Call this only after the node has started, so that a failed start prints nothing but its cause. */
export function warnIfOpen({ configuration, logger }: PortSecurityOptions, listeners: Listeners): void {
  const ofRegistry = registryPortWarning(configuration, listeners);
  if (ofRegistry !== undefined) logger.warn(ofRegistry);
  if (isSecured(listeners)) return;
  const warning = openPortsWarning(listeners);
  if (warning !== undefined) logger.warn(warning);
  if (configuration['authorizer.class.name'] !== '') logger.warn(OPEN_PEER_PORT_WARNING);
}
