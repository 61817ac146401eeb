import { readFile } from 'node:fs/promises';
import { type ClientConfiguration, checkAreOptions, clientConfiguration, hasTls, type MoldauError } from '@moldau/core';
import { clientAuthenticator } from '@moldau/security';
import type { CallOptions } from '../admin/admin-contract.ts';
import { type ClientLogger, guardLogger } from '../client-logger.ts';
import { bootstrapAddresses } from '../cluster/bootstrap-addresses.ts';
import { Cluster, type ClusterOptions } from '../cluster.ts';
import { SetupDiagnosis } from './setup-diagnosis.ts';
import { systemClock, systemRandom, systemTimers } from './system-ports.ts';

/** Options for {@link connect}. Producers and consumers inherit the client settings given here. */
export interface ConnectOptions extends ClusterOptions, CallOptions {
  /**
   * The token for SASL/OAUTHBEARER, or a function that returns one. The function is called for each authentication, so
   * it should cache the token while that is valid.
   */
  readonly token?: string | (() => string | Promise<string>) | undefined;
  /**
   * Receives the client's log: rebalances, stalls, retries, dead letters and warnings. Without it the client logs
   * nothing, and its warnings go to `process.emitWarning`.
   */
  readonly logger?: ClientLogger | undefined;
}

/**
 * Connects to a Moldau cluster. The SDK cannot connect to Apache Kafka.
 *
 * @param options The bootstrap servers, the security options and other client settings.
 * @returns The client, once a broker has responded.
 * @throws BROKER_NOT_AVAILABLE if no broker responds within `timeoutMs` (default `default.api.timeout.ms`, 1 minute),
 *   or at once if the server is an Apache Kafka broker.
 * @throws INVALID_CONFIG for an unknown or invalid option, a malformed address, or a rejected TLS handshake.
 * @throws SASL_AUTHENTICATION_FAILED if credentials are missing or rejected.
 * @example
 * ```ts
 * import { connect } from 'moldau';
 *
 * const client = await connect({ bootstrap: '127.0.0.1:9092' });
 * await client.producer().send({ topic: 'orders', value: 'tea' });
 * await client.close();
 * ```
 */
export async function connect(options: ConnectOptions = {}): Promise<Cluster> {
  checkAreOptions(options, "connect({ bootstrap: '127.0.0.1:9092' })");
  const { signal, timeoutMs, bootstrap, token, logger: ownLogger, ...given } = options;
  const { logger, ...reporting } = reportingTo(ownLogger);
  const servers = bootstrap ?? given.bootstrapServers;
  const usesTls = /ssl\s*$/i.test(given.securityProtocol ?? '');
  const clusterOptions =
    servers === undefined ? given : { ...given, bootstrapServers: bootstrapAddresses(servers, usesTls) };
  // Imported lazily, so that a client with other I/O ports, as in the simulator, loads no networking code.
  const { NetworkTransport, dial } = await import('@moldau/rpc/grpc');
  const fatal = new AbortController();
  const configuration = clientConfiguration(clusterOptions, ['bootstrap', 'timeoutMs', 'signal', 'token', 'logger']);
  const attempt = clientAuthenticator(configuration, { token, random: systemRandom, clock: systemClock, readFile });
  const time = { clock: systemClock, timers: systemTimers };
  const secure = await tlsOf(configuration, (error) => fatal.abort(error));
  const failed = (error: MoldauError) => fatal.abort(error);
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
    sasl: attempt && { ...time, attempt },
    setupTimeoutMs: configuration['socket.connection.setup.timeout.ms'],
    setupTimeoutMaxMs: configuration['socket.connection.setup.timeout.max.ms'],
    setupFailed: diagnosis.setupFailed,
  });
  const ports = { transport, ...time, random: systemRandom, ...reporting };
  const cluster = new Cluster(clusterOptions, ports, () => transport.close());
  try {
    await cluster.admin.metadata({
      topics: [],
      ...(timeoutMs !== undefined && { timeoutMs }),
      signal: signal ? AbortSignal.any([signal, fatal.signal]) : fatal.signal,
    });
    return cluster;
  } catch (error) {
    await cluster.close();
    throw diagnosis.explain(error);
  } finally {
    diagnosis.close();
  }
}

/** Returns the client's `warn` and `log` ports, and the logger of its transport. */
function reportingTo(own: ClientLogger | undefined) {
  const emit = (message: string) => process.emitWarning(message, 'MoldauWarning');
  if (own === undefined) {
    const logger = { warn: (message: string, fields?: object) => emit(`${message} ${JSON.stringify(fields)}`) };
    return { warn: emit, logger };
  }
  const log = guardLogger(own, emit);
  const warn = (message: string, fields: object = {}) => void log.warn(fields, message);
  return { warn, log, logger: { warn } };
}

/**
 * Returns the function that secures a socket with TLS, or undefined without TLS. The TLS module loads only if needed.
 */
async function tlsOf(configuration: ClientConfiguration, onRejected: (error: MoldauError) => void) {
  if (!hasTls(configuration['security.protocol'])) return undefined;
  const { clientTls } = await import('@moldau/security/tls');
  return clientTls(configuration, onRejected);
}
