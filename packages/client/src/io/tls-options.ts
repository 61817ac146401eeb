import type { ConnectionOptions } from 'node:tls';
import type { ClientConfiguration } from '@moldau/core';

/** Turns the `ssl` settings into options for `node:https`. Rejects with INVALID_CONFIG if a key file is unusable. */
export async function tlsOptions(configuration: ClientConfiguration): Promise<ConnectionOptions> {
  const { clientTlsContext } = await import('@moldau/security/tls');
  const { outgoing, checksHost } = clientTlsContext(configuration);
  return {
    secureContext: outgoing,
    rejectUnauthorized: true,
    ...(!checksHost && { checkServerIdentity: () => undefined }),
  };
}
