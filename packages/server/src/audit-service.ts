import type { StreamAcceptor } from '@moldau/core';
import { methods, serveUnary } from '@moldau/rpc';
import type { AuditLog } from '@moldau/security';

/** `Broker.Audit`. Every node has it: changes are written by the controller that has decided them. */
export function auditService(audit: AuditLog): [path: string, acceptor: StreamAcceptor] {
  const { Audit } = methods.Broker;
  return [Audit.path, serveUnary(Audit, ({ count }, _peer, reply) => reply({ lines: audit.newest(count) }))];
}
