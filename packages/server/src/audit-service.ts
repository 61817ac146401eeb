import type { StreamAcceptor } from '@moldau/core';
import { methods, serveUnary } from '@moldau/rpc';
import type { AuditLog } from '@moldau/security';

/** Serves `Broker.Audit`. Every node has this service, because a controller audits the changes that it makes. */
export function auditService(audit: AuditLog): [path: string, acceptor: StreamAcceptor] {
  const { Audit } = methods.Broker;
  return [Audit.path, serveUnary(Audit, ({ count }, _peer, reply) => reply({ lines: audit.newest(count) }))];
}
