import type { Cluster } from '@moldau/client';
import { type ClientOptions, jaasFileIn, type MoldauError, splitAddress } from '@moldau/core';
import { hostResolver } from '@moldau/core/host-resolver';
import { keywordOf } from '@moldau/core/text';
import { CommandFailure } from '../command-failure.ts';
import type { SettingsSource } from './client-settings.ts';
import { type MoldauFeature, requireMoldau } from './moldau-only.ts';
import { parseAddresses } from './parse-addresses.ts';
import { checkAdvertisedListeners } from './unreachable-brokers.ts';

const group = 'Connection options:';
const PROTOCOLS = ['auto', 'moldau', 'kafka'] as const;

/** The options of every command that connects to a cluster. */
export const connectOptions = {
  bootstrap: {
    type: 'string',
    alias: 'bootstrap-server',
    describe: 'Brokers for the initial connection, as HOST:PORT,…',
    defaultDescription: '$MOLDAU_BOOTSTRAP, or 127.0.0.1:9092',
    group,
  },
  config: { type: 'string', describe: 'A Kafka client .properties file', defaultDescription: '$MOLDAU_CONFIG', group },
  'command-config': { type: 'string', hidden: true, describe: "Kafka's name for --config", group },
  dir: {
    type: 'string',
    describe: 'Connect to the local cluster in this directory, as its admin user if it is secured',
    group,
  },
  protocol: {
    type: 'string',
    describe: "moldau for gRPC, kafka for Kafka's protocol, or auto to try them in that order",
    defaultDescription: '$MOLDAU_PROTOCOL, or auto',
    group,
  },
  user: {
    type: 'string',
    describe: 'Authenticate as this user; the password comes from $MOLDAU_PASSWORD or a prompt',
    group,
  },
} as const;

/** The parsed values of `connectOptions`. */
export interface ConnectArguments extends SettingsSource {
  readonly bootstrap?: string | undefined;
  readonly protocol?: string | undefined;
  readonly user?: string | undefined;
}

/** The timeout of the initial connection. It is short, because a user is waiting at a prompt. */
const CONNECT_TIMEOUT_MS = 5_000;
/** The default timeout of each call after the initial connection. */
const TIMEOUT_MS = 15_000;

/** Returns the protocol of `--protocol`, else that of `MOLDAU_PROTOCOL`, else `auto`. */
export function protocolOf({ protocol }: ConnectArguments): (typeof PROTOCOLS)[number] {
  const text = protocol ?? (process.env.MOLDAU_PROTOCOL || 'auto');
  const known = keywordOf(text, PROTOCOLS);
  if (known !== undefined) return known;
  const source = protocol === undefined ? 'MOLDAU_PROTOCOL' : '--protocol';
  const hint = /ssl|sasl|plaintext/i.test(text) ? '; for TLS and SASL, set security.protocol in the --config file' : '';
  throw new CommandFailure('usage', `${source} '${text}': expected auto, moldau or kafka${hint}`);
}

/** Returns the bootstrap servers and credentials. `options` override the file of client settings. */
export async function connectionOptions(
  args: ConnectArguments,
  options: ClientOptions = {},
): Promise<ClientOptions & { readonly bootstrapServers: readonly string[] }> {
  const { connectionSettings } = await import('./client-settings.ts');
  const given = { ...connectionSettings(args), ...options };
  const servers = bootstrapServers(args.bootstrap, given.bootstrapServers, given.securityProtocol?.endsWith('SSL'));
  const credentials =
    args.user === undefined
      ? await jaasFileCredentials(given)
      : await (await import('./user-credentials.ts')).userCredentials(args.user, given);
  return { ...given, ...credentials, bootstrapServers: servers };
}

/** Takes credentials from the JAAS file in `KAFKA_OPTS` if the client needs a password and its settings have none. */
async function jaasFileCredentials(given: ClientOptions): Promise<ClientOptions> {
  const location = jaasFileIn(process.env.KAFKA_OPTS);
  const hasCredentials = given.username || given.saslJaasConfig || given.saslOauthbearerTokenFile;
  const needsPassword = given.securityProtocol?.startsWith('SASL') && given.saslMechanism !== 'OAUTHBEARER';
  if (!location || !needsPassword || hasCredentials) return {};
  return (await import('./jaas-credentials.ts')).jaasCredentials(location, given);
}

/** Resolves when a broker of Moldau or Apache Kafka has responded. Throws a MoldauError if none does. */
export async function connectCluster(args: ConnectArguments, options: ClientOptions = {}): Promise<Cluster> {
  const protocol = protocolOf(args);
  return await connectWith(await connectionOptions(args, options), protocol);
}

/** Like `connectCluster`, but throws a CommandFailure over Kafka's protocol, which lacks the feature. */
export async function connectMoldau(
  feature: MoldauFeature,
  args: ConnectArguments,
  options: ClientOptions = {},
): Promise<Cluster> {
  requireMoldau(feature, protocolOf(args));
  const cluster = await connectCluster(args, options);
  if (cluster.protocol === 'kafka') await cluster.close();
  requireMoldau(feature, cluster.protocol);
  return cluster;
}

/** Like `connectCluster`, for a caller that needs the result of `connectionOptions` too. */
export async function connectWith(
  connection: Awaited<ReturnType<typeof connectionOptions>>,
  protocol: (typeof PROTOCOLS)[number],
): Promise<Cluster> {
  const { connect } = await import('@moldau/client');
  const timeoutMs = Math.max(CONNECT_TIMEOUT_MS, Number(connection.socketConnectionSetupTimeoutMs ?? 0));
  const attempt = () => connect({ defaultApiTimeoutMs: TIMEOUT_MS, ...connection, protocol, timeoutMs });
  try {
    return await attempt();
  } catch (error) {
    // A slow DNS lookup may have used up the timeout. Its result is cached, so try once more when it arrives.
    const slow = connection.bootstrapServers
      .map((address) => splitAddress(address).host)
      .filter((host) => hostResolver.isSlow(host));
    if ((error as MoldauError).error !== 'BROKER_NOT_AVAILABLE' || slow.length === 0) throw error;
    await Promise.any(slow.map((host) => hostResolver.resolve(host))).catch(() => Promise.reject(error));
    return attempt();
  }
}

/**
 * Like `connectCluster`, but also throws a CommandFailure if no broker is reachable at its advertised address.
 * Producers and consumers need those addresses to reach the partition leaders.
 */
export async function connectToLeaders(args: ConnectArguments, options: ClientOptions): Promise<Cluster> {
  const cluster = await connectCluster(args, options);
  try {
    // Connecting has already compared the addresses with the security protocol.
    await checkAdvertisedListeners(cluster, bootstrapServers(args.bootstrap, options.bootstrapServers, true));
    return cluster;
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

/**
 * Returns the brokers from the first of `--bootstrap`, `bootstrap.servers` and `MOLDAU_BOOTSTRAP` that is set, or
 * localhost.
 */
export function bootstrapServers(option?: string, configured?: readonly string[], usesTls = false): string[] {
  const sources = [
    ['--bootstrap', option],
    ['bootstrap.servers', configured?.join(',')],
    ['MOLDAU_BOOTSTRAP', process.env.MOLDAU_BOOTSTRAP || undefined],
  ] as const;
  const [source = '--bootstrap', text = '127.0.0.1:9092'] = sources.find(([, text]) => text !== undefined) ?? [];
  return parseAddresses(source, text, usesTls, 'set security.protocol to SSL or SASL_SSL in the --config file');
}
