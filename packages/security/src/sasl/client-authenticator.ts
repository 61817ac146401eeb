import {
  type ClientConfiguration,
  type Clock,
  decodeText,
  hasSasl,
  MoldauError,
  placeholderInClientValue,
  type Random,
  Secret,
} from '@moldau/core';
import { JaasError, jaasLogins, readJaas } from '../jaas.ts';
import { bearerClient, plainClient, scramClient } from './client-exchanges.ts';
import type { ClientExchange, SaslMechanism } from './exchange.ts';
import { isSameSecret } from './scram-keys.ts';

/** A token for OAUTHBEARER, or what gives one. A function is asked for each login: it should keep a token while that is fresh. */
export type TokenSource = string | (() => string | Promise<string>);

export interface ClientAuthenticatorOptions {
  readonly token?: TokenSource | undefined;
  readonly random: Pick<Random, 'bytes'>;
  readonly clock: Pick<Clock, 'now'>;
  readonly readFile: (path: string) => Promise<Buffer>;
}

/** An exchange for one login at a broker, which is told when it is refused; or why the same was refused there before. */
export type ClientAuthenticator = (
  address: string,
) => Promise<(ClientExchange & { onRejected(why: string): void }) | { readonly rejected: string }>;

/** Makes the exchange for one login, and tells what it rests on. */
type Prover = () => Promise<{ readonly exchange: ClientExchange; readonly secret: Secret }>;

/** A rejection may be temporary: a user is created again, or a broker loads a new key of the issuer. */
const REJECTION_BACKOFF_MS = 5000;

/**
 * How a client logs in; undefined for one that does not. A credential that a broker has rejected is sent to it again only after a
 * back-off. Throws INVALID_CONFIG for settings that contradict each other: a client never goes on without the login that it was given (W12).
 */
export function clientAuthenticator(
  configuration: ClientConfiguration,
  options: ClientAuthenticatorOptions,
): ClientAuthenticator | undefined {
  const file = configuration['sasl.oauthbearer.token.file'];
  const inFile = file === null ? undefined : async () => decodeText(await options.readFile(file)).text;
  const prove = proverOf(configuration, options.token ?? inFile, options.random);
  if (prove === undefined) return undefined;
  const refusals = new Map<string, { readonly secret: Secret; readonly why: string; readonly until: number }>();
  return async (address) => {
    const { exchange, secret } = await prove();
    const former = refusals.get(address);
    const isBackingOff = former !== undefined && options.clock.now() < former.until;
    if (isBackingOff && isSameSecret(former.secret.reveal(), secret.reveal())) return { rejected: former.why };
    return {
      ...exchange,
      onRejected: (why) =>
        void refusals.set(address, { secret, why, until: options.clock.now() + REJECTION_BACKOFF_MS }),
    };
  };
}

function proverOf(
  configuration: ClientConfiguration,
  token: TokenSource | undefined,
  random: Pick<Random, 'bytes'>,
): Prover | undefined {
  const { 'security.protocol': protocol, username, password: given } = configuration;
  if (!hasSasl(protocol)) {
    // Kafka's files often keep a JAAS text beside a protocol that needs none.
    if (username === null && given === null && token === undefined) return undefined;
    throw invalid(`a login with security.protocol=${protocol}`, 'set it to SASL_SSL, or to SASL_PLAINTEXT without TLS');
  }
  const jaas = jaasOf(configuration['sasl.jaas.config']);
  const mechanism: SaslMechanism =
    configuration['sasl.mechanism'] ??
    (token !== undefined ? 'OAUTHBEARER' : jaas?.isPlain ? 'PLAIN' : 'SCRAM-SHA-512');
  if (mechanism === 'OAUTHBEARER') return tokenProver(token);
  if (token !== undefined) throw invalid(`a token with sasl.mechanism=${mechanism}`, 'tokens need OAUTHBEARER');
  const { user = username, password = given } = (username === null && jaas?.own) || {
    user: undefined,
    password: undefined,
  };
  if (!user || !password)
    throw invalid(`${mechanism} without a login`, 'set username and password, or sasl.jaas.config');
  const origin = username === null ? ' in sasl.jaas.config' : '';
  rejectPlaceholder(`username${origin}`, user);
  rejectPlaceholder(`password${origin}`, password);
  return async () => ({
    exchange: mechanism === 'PLAIN' ? plainClient(user, password) : scramClient(mechanism, user, password, random),
    secret: password,
  });
}

function tokenProver(source: TokenSource | undefined): Prover {
  if (typeof source !== 'function' && (typeof source !== 'string' || source === ''))
    throw invalid(
      'OAUTHBEARER without a token',
      'give token, as a text or a function, or set sasl.oauthbearer.token.file',
    );
  if (typeof source === 'string') rejectPlaceholder('token', source);
  return async () => {
    const text: unknown = typeof source === 'string' ? source : await source();
    if (typeof text !== 'string' || text.trim() === '') throw new Error('the source of tokens gave none');
    const secret = new Secret(text.trim());
    return { exchange: bearerClient(secret), secret };
  };
}

function jaasOf(text: Secret | null) {
  if (text === null) return undefined;
  if (!text.reveal().includes('=')) rejectPlaceholder('sasl.jaas.config', text);
  try {
    const [module] = readJaas(text.reveal());
    return { own: jaasLogins(module!).own, isPlain: module!.className.endsWith('.PlainLoginModule') };
  } catch (error) {
    if (!(error instanceof JaasError)) throw error;
    throw invalid(`sasl.jaas.config: ${error.message}`, 'write CLASS required username="…" password="…";');
  }
}

/** Throws INVALID_CONFIG, so that the user is not left with a broker's report of a wrong password. */
export function rejectPlaceholder(setting: string, value: string | Secret | null): void {
  const placeholder = placeholderInClientValue(value);
  if (placeholder !== undefined)
    throw invalid(
      `${setting} contains ${placeholder}, which is not expanded`,
      'write the value itself; the command line also takes a SASL password from --user NAME with MOLDAU_PASSWORD',
    );
}

function invalid(what: string, hint: string): MoldauError {
  return new MoldauError('INVALID_CONFIG', what, { hint });
}
