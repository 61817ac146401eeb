import { readFile } from 'node:fs/promises';
import { type ClientConfiguration, checkAreOptions, clientConfiguration, hasTls, type MoldauError } from '@moldau/core';
import { clientAuthenticator } from '@moldau/security';
import type { CallOptions } from '../admin/admin-contract.ts';
import { bootstrapAddresses } from '../cluster/bootstrap-addresses.ts';
import { Cluster, type ClusterOptions } from '../cluster.ts';
import { SetupDiagnosis } from './setup-diagnosis.ts';
import { systemClock, systemRandom, systemTimers } from './system-ports.ts';

export interface ConnectOptions extends ClusterOptions, CallOptions {
  /** For OAUTHBEARER: a token, or what gives one. A function is asked for each login, so it should keep a token while that is fresh. */
  readonly token?: string | (() => string | Promise<string>);
}

/**
 * Resolves when a broker has answered; throws BROKER_NOT_AVAILABLE when none does within `timeoutMs`, or else
 * `default.api.timeout.ms`, and INVALID_CONFIG for addresses that are none and for a TLS handshake that is refused. A login that is
 * missing or refused is SASL_AUTHENTICATION_FAILED. The SDK connects only to Moldau: at an Apache Kafka broker it throws
 * BROKER_NOT_AVAILABLE at once.
 */
export async function connect(options: ConnectOptions = {}): Promise<Cluster> {
  checkAreOptions(options, "connect({ bootstrap: '127.0.0.1:9092' })");
  const { signal, timeoutMs, bootstrap, token, ...given } = options;
  const servers = bootstrap ?? given.bootstrapServers;
  const clusterOptions = servers === undefined ? given : { ...given, bootstrapServers: bootstrapAddresses(servers) };
  // Loaded here so that whoever brings other ports does not load a network.
  const { NetworkTransport, dial } = await import('@moldau/rpc/grpc');
  const refused = new AbortController();
  const configuration = clientConfiguration(clusterOptions, ['bootstrap', 'timeoutMs', 'signal', 'token']);
  const attempt = clientAuthenticator(configuration, { token, random: systemRandom, clock: systemClock, readFile });
  const time = { clock: systemClock, timers: systemTimers };
  const secure = await tlsOf(configuration, (error) => refused.abort(error));
  const warn = (message: string) => process.emitWarning(message, 'MoldauWarning');
  const logger = { warn: (message: string, fields?: object) => warn(`${message} ${JSON.stringify(fields)}`) };
  const failed = (error: MoldauError) => refused.abort(error);
  const diagnosis = new SetupDiagnosis({
    bootstrap: configuration['bootstrap.servers'],
    hasCertificate: (configuration['ssl.keystore.location'] ?? configuration['ssl.keystore.key']) !== null,
    dial,
    secure,
    failed,
  });
  const transport = new NetworkTransport({
    ...time,
    secure,
    logger,
    login: attempt && { ...time, attempt },
    setupTimeoutMs: configuration['socket.connection.setup.timeout.ms'],
    setupTimeoutMaxMs: configuration['socket.connection.setup.timeout.max.ms'],
    setupFailed: diagnosis.setupFailed,
  });
  const ports = { transport, ...time, random: systemRandom, warn };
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
    throw diagnosis.explain(error);
  } finally {
    diagnosis.close();
  }
}

/** Undefined for a client without TLS, which does not load it. */
async function tlsOf(configuration: ClientConfiguration, refused: (error: MoldauError) => void) {
  if (!hasTls(configuration['security.protocol'])) return undefined;
  const { clientTls } = await import('@moldau/security/tls');
  return clientTls(configuration, refused);
}
