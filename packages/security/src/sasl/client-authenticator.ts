import {
  type ClientConfiguration,
  type Clock,
  decodeText,
  hasSasl,
  invalidConfig,
  type MoldauError,
  placeholderInClientValue,
  type Random,
  Secret,
} from '@moldau/core';
import { JaasError, jaasLogins, readJaas } from '../jaas.ts';
import { bearerClient, plainClient, scramClient } from './client-exchanges.ts';
import type { ClientExchange, SaslMechanism } from './exchange.ts';
import { isSameSecret } from './scram-keys.ts';

/**
 * An OAUTHBEARER token, or a function that provides one. The function is called for each authentication, so it should
 * cache its token.
 */
export type TokenSource = string | (() => ProvidedToken | Promise<ProvidedToken>);

type ProvidedToken = string | { readonly token: string; readonly extensions?: Extensions | undefined };

/** The SASL extensions of OAUTHBEARER, by name (KIP-342). */
type Extensions = Readonly<Record<string, string>>;

export interface ClientAuthenticatorOptions {
  readonly token?: TokenSource | undefined;
  readonly random: Pick<Random, 'bytes'>;
  readonly clock: Pick<Clock, 'now'>;
  readonly readFile: (path: string) => Promise<Buffer>;
}

/**
 * Starts an exchange with a broker. Returns `rejected` instead if that broker has recently rejected the same
 * credential.
 */
export type ClientAuthenticator = (
  address: string,
) => Promise<(ClientExchange & { onRejected(why: string): void }) | { readonly rejected: string }>;

/** Creates one SASL exchange, and returns it with the secret that it uses. */
type ExchangeFactory = () => Promise<{ readonly exchange: ClientExchange; readonly secret: Secret }>;

/**
 * How long a rejected credential is not sent to the same broker again. It may become valid later, when its user is
 * created again or the broker loads a new key of the token issuer.
 */
const REJECTION_BACKOFF_MS = 5000;
const JAAS_EXTENSION = 'extension_';

/**
 * Returns the client's authenticator, or undefined without SASL. A rejected credential is resent to a broker only after
 * a backoff. Throws INVALID_CONFIG for contradictory settings, because a client must never ignore credentials that it
 * was given (W12).
 */
export function clientAuthenticator(
  configuration: ClientConfiguration,
  options: ClientAuthenticatorOptions,
): ClientAuthenticator | undefined {
  const file = configuration['sasl.oauthbearer.token.file'];
  const inFile = file === null ? undefined : async () => decodeText(await options.readFile(file)).text;
  const createExchange = exchangeFactoryOf(configuration, options.token ?? inFile, options.random);
  if (createExchange === undefined) return undefined;
  const rejections = new Map<string, { readonly secret: Secret; readonly why: string; readonly until: number }>();
  return async (address) => {
    const { exchange, secret } = await createExchange();
    const previous = rejections.get(address);
    const isBackingOff = previous !== undefined && options.clock.now() < previous.until;
    if (isBackingOff && isSameSecret(previous.secret.reveal(), secret.reveal())) return { rejected: previous.why };
    return {
      ...exchange,
      onRejected: (why) =>
        void rejections.set(address, { secret, why, until: options.clock.now() + REJECTION_BACKOFF_MS }),
    };
  };
}

function exchangeFactoryOf(
  configuration: ClientConfiguration,
  token: TokenSource | undefined,
  random: Pick<Random, 'bytes'>,
): ExchangeFactory | undefined {
  const { 'security.protocol': protocol, 'sasl.mechanism': mechanism } = configuration;
  if (!hasSasl(protocol) && token !== undefined) throw credentialsWithoutSasl(protocol);
  if (hasSasl(protocol) && (token !== undefined || mechanism === 'OAUTHBEARER')) {
    const extensions = configuredExtensions(configuration);
    if (mechanism === null || mechanism === 'OAUTHBEARER') return tokenExchangeFactory(token, extensions);
    throw invalidConfig(`a token is set, but sasl.mechanism is ${mechanism}`, 'tokens need OAUTHBEARER');
  }
  const login = passwordLogin(configuration);
  if (login === undefined) return undefined;
  const { username, password } = login;
  return async () => ({
    exchange:
      login.mechanism === 'PLAIN'
        ? plainClient(username, password)
        : scramClient(login.mechanism, username, password, random),
    secret: password,
  });
}

/** The credentials of a client that uses PLAIN or SCRAM. */
export interface PasswordLogin {
  readonly mechanism: Exclude<SaslMechanism, 'OAUTHBEARER'>;
  readonly username: string;
  readonly password: Secret;
}

/**
 * Returns the credentials in a configuration without a token, or undefined without SASL. Throws INVALID_CONFIG for
 * contradictory settings (W12).
 */
export function passwordLogin(configuration: ClientConfiguration): PasswordLogin | undefined {
  const { 'security.protocol': protocol, username, password: given } = configuration;
  if (configuration['sasl.oauthbearer.extensions']?.length)
    throw invalidConfig(
      'sasl.oauthbearer.extensions is set, but the client has no token',
      'only OAUTHBEARER sends extensions, so set a token or remove the setting',
    );
  if (!hasSasl(protocol)) {
    // Kafka client files often keep a JAAS configuration even with a protocol that does not use it.
    if (username === null && given === null) return undefined;
    throw credentialsWithoutSasl(protocol);
  }
  const jaas = jaasOf(configuration['sasl.jaas.config']);
  const mechanism = configuration['sasl.mechanism'] ?? (jaas?.isPlain ? 'PLAIN' : 'SCRAM-SHA-512');
  if (mechanism === 'OAUTHBEARER')
    throw invalidConfig('sasl.mechanism is OAUTHBEARER', 'passwords need PLAIN or SCRAM');
  const { user = username, password = given } = (username === null && jaas?.own) || {
    user: undefined,
    password: undefined,
  };
  if (!user || !password)
    throw invalidConfig(
      `sasl.mechanism is ${mechanism}, but no credentials are set`,
      'set username and password, or sasl.jaas.config',
    );
  const origin = username === null ? ' in sasl.jaas.config' : '';
  rejectPlaceholder(`username${origin}`, user);
  rejectPlaceholder(`password${origin}`, password);
  return { mechanism, username: user, password };
}

function credentialsWithoutSasl(protocol: string): MoldauError {
  return invalidConfig(
    `credentials are set, but security.protocol=${protocol} does not use SASL`,
    'set it to SASL_SSL, or to SASL_PLAINTEXT without TLS',
  );
}

/** The setting overrides an extension of the same name in the JAAS configuration. */
function configuredExtensions(configuration: ClientConfiguration): Extensions {
  const extensions: Record<string, string> = {};
  for (const [name, value] of jaasOf(configuration['sasl.jaas.config'])?.options ?? [])
    if (name.startsWith(JAAS_EXTENSION)) extensions[name.slice(JAAS_EXTENSION.length)] = value.reveal();
  for (const pair of configuration['sasl.oauthbearer.extensions'] ?? [])
    extensions[pair.slice(0, pair.indexOf('=')).trim()] = pair.slice(pair.indexOf('=') + 1).trim();
  checkExtensions(extensions);
  for (const [name, value] of Object.entries(extensions)) rejectPlaceholder(`the SASL extension ${name}`, value);
  return extensions;
}

/** Throws INVALID_CONFIG for an extension that RFC 7628 does not allow, because it could change the other fields. */
function checkExtensions(extensions: Extensions): void {
  for (const [name, value] of Object.entries(extensions)) {
    if (!/^[A-Za-z]+$/.test(name) || name === 'auth')
      throw invalidConfig(`'${name}' cannot be the name of a SASL extension`, "use only letters, and not 'auth'");
    if (typeof value !== 'string' || !/^[ -~\t\r\n]+$/.test(value))
      throw invalidConfig(
        `the SASL extension ${name} has no valid value`,
        'give it a string of printable ASCII characters',
      );
  }
}

function tokenExchangeFactory(source: TokenSource | undefined, configured: Extensions): ExchangeFactory {
  if (typeof source === 'object' && source !== null)
    throw invalidConfig(
      'token is an object, but must be a string or a function',
      'pass the text, or a function that returns it or { token, extensions }, which may be async',
    );
  if (typeof source !== 'function' && (typeof source !== 'string' || source === ''))
    throw invalidConfig(
      'sasl.mechanism is OAUTHBEARER, but no token is set',
      'pass the `token` option, as a string or a function, or set sasl.oauthbearer.token.file',
    );
  if (typeof source === 'string') rejectPlaceholder('token', source);
  return async () => {
    const provided = typeof source === 'string' ? source : await source();
    const { token: text, extensions } = typeof provided === 'string' ? { token: provided } : { ...provided };
    if (typeof text !== 'string' || text.trim() === '')
      throw new Error('the OAUTHBEARER token function or file returned no token');
    if (Object.prototype.toString.call(extensions ?? {}) !== '[object Object]')
      throw invalidConfig(
        'the token function returned extensions that are not a plain object',
        'write { name: value }',
      );
    const all = { ...configured, ...extensions };
    checkExtensions(all);
    const exchange = bearerClient(new Secret(text.trim()), all);
    // A broker that has rejected a token may accept it with other extensions.
    return { exchange, secret: new Secret(String(exchange.first)) };
  };
}

function jaasOf(text: Secret | null) {
  if (text === null) return undefined;
  if (!text.reveal().includes('=')) rejectPlaceholder('sasl.jaas.config', text);
  try {
    const [module] = readJaas(text.reveal());
    const { className, options } = module!;
    return { own: jaasLogins(module!).own, isPlain: className.endsWith('.PlainLoginModule'), options };
  } catch (error) {
    if (!(error instanceof JaasError)) throw error;
    throw invalidConfig(`sasl.jaas.config: ${error.message}`, 'write CLASS required username="…" password="…";');
  }
}

/** Throws INVALID_CONFIG if the value has an unexpanded placeholder. The broker would only report a wrong password. */
export function rejectPlaceholder(setting: string, value: string | Secret | null): void {
  const placeholder = placeholderInClientValue(value);
  if (placeholder !== undefined)
    throw invalidConfig(
      `${setting} contains ${placeholder}, which is not expanded`,
      'write the value itself; the command line also takes a SASL password from --user NAME with MOLDAU_PASSWORD',
    );
}
