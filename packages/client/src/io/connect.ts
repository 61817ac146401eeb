import { readFile } from 'node:fs/promises';
import { checkAreOptions, clientConfiguration, invalidConfig, MoldauError } from '@moldau/core';
import { clientAuthenticator } from '@moldau/security';
import type { CallOptions } from '../admin/admin-contract.ts';
import { type ClientLogger, guardLogger } from '../client-logger.ts';
import { bootstrapAddresses } from '../cluster/bootstrap-addresses.ts';
import { Cluster, type ClusterOptions, type Protocol } from '../cluster.ts';
import { withKafkaDefaults } from '../kafka-defaults.ts';
import { grpcLink } from './grpc-link.ts';
import { kafkaLink } from './kafka-link.ts';
import { isKafkaOnly } from './setup-diagnosis.ts';
import { systemClock, systemRandom, systemTimers } from './system-ports.ts';

const PROTOCOLS: readonly unknown[] = ['auto', 'moldau', 'kafka'];

/** A token for SASL/OAUTHBEARER with its SASL extensions. */
export interface BearerToken {
  /** The token itself, without the word `Bearer`. */
  readonly token: string;
  /** They override extensions of the same names in `saslOauthbearerExtensions` and `saslJaasConfig`. */
  readonly extensions?: Readonly<Record<string, string>> | undefined;
}

/** Options for {@link connect}. Producers and consumers inherit the client settings given here. */
export interface ConnectOptions extends ClusterOptions, CallOptions {
  /**
   * `moldau` is gRPC, and `kafka` is Kafka's protocol. The default, `auto`, tries gRPC first, for which Apache Kafka logs
   * a warning. The choice holds for the life of the client.
   */
  readonly protocol?: Protocol | 'auto' | undefined;
  /**
   * The token for SASL/OAUTHBEARER, or a function that returns one. The function is called for each authentication, so
   * it should cache the token while that is valid. It may also return the token together with SASL extensions.
   */
  readonly token?: string | (() => string | BearerToken | Promise<string | BearerToken>) | undefined;
  /**
   * Receives the client's log: rebalances, stalls, retries, dead letters and warnings. Without it the client logs
   * nothing, and its warnings go to `process.emitWarning`.
   */
  readonly logger?: ClientLogger | undefined;
}

/**
 * Connects to a cluster of Moldau or of Apache Kafka.
 *
 * @param options The bootstrap servers, the security options and other client settings.
 * @returns The client, once a broker has responded.
 * @throws BROKER_NOT_AVAILABLE if no broker responds within `timeoutMs` (default `default.api.timeout.ms`, 1 minute),
 *   or at once if the server speaks another protocol.
 * @throws INVALID_CONFIG for an unknown or invalid option, a malformed address, or a rejected TLS handshake.
 * @throws SASL_AUTHENTICATION_FAILED if credentials are missing or rejected.
 * @example
 * ```ts
 * import { connect } from 'moldau';
 *
 * const client = await connect({ bootstrap: '127.0.0.1:9092' });
 * const producer = client.producer();
 * await producer.send({ topic: 'orders', value: 'tea' });
 * await client.close();
 * ```
 */
export async function connect(options: ConnectOptions = {}): Promise<Cluster> {
  checkAreOptions(options, "connect({ bootstrap: '127.0.0.1:9092' })");
  const { protocol = 'auto', ...rest } = options;
  if (!PROTOCOLS.includes(protocol))
    throw invalidConfig(`protocol '${String(protocol)}' is unknown`, "use 'auto', 'moldau' or 'kafka'");
  if (protocol !== 'auto') return await connectOver(protocol, rest);
  const startedAt = systemClock.now();
  try {
    return await connectOver('moldau', rest);
  } catch (error) {
    if (!isKafkaOnly(error)) throw error;
    const { timeoutMs = Number(rest.defaultApiTimeoutMs ?? Number.NaN) } = rest;
    const leftMs = Math.max(Math.ceil(timeoutMs - (systemClock.now() - startedAt)), timeoutMs / 2);
    return await connectOver('kafka', Number.isNaN(leftMs) ? rest : { ...rest, timeoutMs: leftMs });
  }
}

async function connectOver(protocol: Protocol, options: Omit<ConnectOptions, 'protocol'>): Promise<Cluster> {
  const { signal, timeoutMs, bootstrap, token, logger: ownLogger, ...given } = options;
  const isKafka = protocol === 'kafka';
  const { logger, ...reporting } = reportingTo(ownLogger);
  const servers = bootstrap ?? given.bootstrapServers;
  const usesTls = /ssl\s*$/i.test(given.securityProtocol ?? '');
  const clusterOptions =
    servers === undefined ? given : { ...given, bootstrapServers: bootstrapAddresses(servers, usesTls) };
  const others = ['bootstrap', 'timeoutMs', 'signal', 'token', 'logger', 'protocol'];
  const configuration = clientConfiguration(isKafka ? withKafkaDefaults(clusterOptions) : clusterOptions, others);
  const system = { clock: systemClock, timers: systemTimers, random: systemRandom };
  const fatal = new AbortController();
  const authenticate = clientAuthenticator(configuration, { ...system, token, readFile });
  // The links retry a token function that fails, but a mistake in its result would be the same each time.
  const failIfInvalid = (error: unknown): never => {
    if (error instanceof MoldauError && error.error === 'INVALID_CONFIG') fatal.abort(error);
    throw error;
  };
  const link = await (isKafka ? kafkaLink : grpcLink)({
    configuration,
    authenticator: authenticate && ((address) => authenticate(address).catch(failIfInvalid)),
    warn: reporting.warn,
    logger,
    // The default timeout of a minute would look like a hang. A caller that sets its own expects to wait.
    stalled: (timeoutMs ?? given.defaultApiTimeoutMs) === undefined ? reporting.warn : undefined,
    failed: (error) => fatal.abort(error),
  });
  const { transport } = link;
  const cluster = new Cluster(clusterOptions, { transport, isKafka, ...system, ...reporting }, () => transport.close());
  try {
    await cluster.admin.metadata({
      topics: [],
      ...(timeoutMs !== undefined && { timeoutMs }),
      signal: signal ? AbortSignal.any([signal, fatal.signal]) : fatal.signal,
    });
    await link.connected();
    return cluster;
  } catch (error) {
    await cluster.close();
    throw link.explain(error);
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
