import { type ClientConfiguration, hasTls, type MoldauError } from '@moldau/core';
import type { Link, LinkOptions } from './link.ts';
import { SetupDiagnosis } from './setup-diagnosis.ts';
import { systemClock, systemTimers } from './system-ports.ts';

/** Loads the transport to Moldau. */
export async function grpcLink({ configuration, authenticator, logger, stalled, failed }: LinkOptions): Promise<Link> {
  // Imported lazily, so that a client with other I/O ports, as in the simulator, loads no networking code.
  const { NetworkTransport, dial } = await import('@moldau/rpc/grpc');
  const time = { clock: systemClock, timers: systemTimers };
  const secure = await tlsOf(configuration, failed);
  const diagnosis = new SetupDiagnosis({
    bootstrap: configuration['bootstrap.servers'],
    hasCertificate: (configuration['ssl.keystore.location'] ?? configuration['ssl.keystore.key']) !== null,
    dial,
    secure,
    stalled,
    failed,
  });
  const transport = new NetworkTransport({
    ...time,
    secure,
    logger,
    sasl: authenticator && { ...time, attempt: authenticator },
    setupTimeoutMs: configuration['socket.connection.setup.timeout.ms'],
    setupTimeoutMaxMs: configuration['socket.connection.setup.timeout.max.ms'],
    setupFailed: diagnosis.setupFailed,
  });
  return {
    transport,
    connected: async () => diagnosis.close(),
    explain(error) {
      diagnosis.close();
      return diagnosis.explain(error);
    },
  };
}

/**
 * Returns the function that secures a socket with TLS, or undefined without TLS. The TLS module loads only if needed.
 */
async function tlsOf(configuration: ClientConfiguration, onRejected: (error: MoldauError) => void) {
  if (!hasTls(configuration['security.protocol'])) return undefined;
  const { clientTls } = await import('@moldau/security/tls');
  return clientTls(configuration, onRejected);
}
