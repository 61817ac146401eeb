import { isLoopback } from '@moldau/core';
import type { Listeners } from './listeners.ts';

/** Whether any port has TLS or a login. Then the peer port serves proven nodes only (W13). */
export function isSecured({ clients, peerSecurity, httpProtocol }: Listeners): boolean {
  return [...clients, peerSecurity, { protocol: httpProtocol }].some(({ protocol }) => protocol !== 'PLAINTEXT');
}

/** What a node without security says of itself (W12). Undefined: nobody else reaches it. */
export function openPortsWarning({ clients, peer }: Listeners): string | undefined {
  if ([...clients, peer].every(({ host }) => isLoopback(host))) return undefined;
  const also = isLoopback(peer.host) ? '' : ', and can act as a node on its peer port';
  return `this node has no TLS and no login: whoever reaches it is served${also}; docs/security/README.md says how to close it`;
}

/** An authoriser closes nothing by itself: nodes are not judged, and say for whom they ask. */
export const OPEN_PEER_PORT_WARNING =
  'whoever reaches the peer port can act as a node, past the authoriser; set security.inter.broker.protocol to SSL, SASL_SSL or SASL_PLAINTEXT';

/** It mends the known faults of TLS and HTTP/2 by which a stranger ends or stalls a process. */
const NODE_MIN = '24.14.1';

export function oldNodeWarning(version: string): string | undefined {
  if (version.localeCompare(NODE_MIN, 'en', { numeric: true }) >= 0) return undefined;
  return `Node ${version} has known faults in TLS and HTTP/2; run a secured cluster on ${NODE_MIN} or newer`;
}
