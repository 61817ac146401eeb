import { type ClientOptions, checkAreOptions, clientConfiguration, hasLogin, hasTls, MoldauError } from '@moldau/core';
import type { CallOptions } from '../admin/admin-contract.ts';
import { bootstrapAddresses } from '../cluster/bootstrap-addresses.ts';
import { Cluster, type ClusterOptions } from '../cluster.ts';
import { systemClock, systemRandom, systemTimers } from './system-ports.ts';

/**
 * Resolves when a broker has answered; throws BROKER_NOT_AVAILABLE when none does within `timeoutMs`, or else
 * `default.api.timeout.ms`, and INVALID_CONFIG for addresses that are none and for a TLS handshake that is refused.
 */
export async function connect(options: ClusterOptions & CallOptions = {}): Promise<Cluster> {
  checkAreOptions(options, "connect({ bootstrap: '127.0.0.1:9092' })");
  const { signal, timeoutMs, bootstrap, ...given } = options;
  const servers = bootstrap ?? given.bootstrapServers;
  const clusterOptions = servers === undefined ? given : { ...given, bootstrapServers: bootstrapAddresses(servers) };
  // Loaded here so that whoever brings other ports does not load a network.
  const { NetworkTransport } = await import('@moldau/rpc/grpc');
  const refused = new AbortController();
  const secure = await tlsOf(clusterOptions, (error) => refused.abort(error));
  const transport = new NetworkTransport({ clock: systemClock, timers: systemTimers, secure });
  const ports = { transport, clock: systemClock, timers: systemTimers, random: systemRandom };
  const cluster = new Cluster(clusterOptions, ports, () => transport.close());
  try {
    await cluster.admin.metadata({
      topics: [],
      ...(timeoutMs !== undefined && { timeoutMs }),
      signal: signal ? AbortSignal.any([signal, refused.signal]) : refused.signal,
    });
    return cluster;
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

/** Undefined for a client without TLS, which does not load it. */
async function tlsOf(options: ClientOptions, refused: (error: MoldauError) => void) {
  const configuration = clientConfiguration(options, ['bootstrap', 'timeoutMs', 'signal']);
  if (hasLogin(configuration['security.protocol'])) throw new MoldauError('INVALID_CONFIG', 'there is no login yet');
  if (!hasTls(configuration['security.protocol'])) return undefined;
  const { clientTls } = await import('@moldau/security/tls');
  return clientTls(configuration, refused);
}
