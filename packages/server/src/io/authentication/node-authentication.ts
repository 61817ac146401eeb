import {
  type Configuration,
  hasSasl,
  hasTls,
  InvalidSecuritySetting,
  invariant,
  type Logger,
  listenerSetting,
  listenerSettingName,
  type Ports,
} from '@moldau/core';
import type { PortGuard } from '@moldau/rpc';
import {
  ListenerAuthenticator,
  type ListenerAuthenticatorOptions,
  type SaslMechanism,
  saslMechanisms,
} from '@moldau/security';
import { grpcAuthentication } from '../../authentication/grpc-authenticator.ts';
import { HttpAuthenticator } from '../../authentication/http-authenticator.ts';
import { type ClientListener, hasOwnHttpSasl, httpRequiresAuthentication } from '../../listeners.ts';
import type { MoldauNode } from '../../node.ts';
import { systemRandom } from '../process/random.ts';
import { listenerJaas } from './listener-jaas.ts';
import type { SecurityTimeouts } from './security-timeouts.ts';

/** The SASL settings of one listener. */
type SaslSettings = Omit<ListenerAuthenticatorOptions, 'credentials' | 'audit' | keyof Ports>;

type Dependencies = Pick<Ports, 'clock' | 'timers' | 'logger'>;

const HTTP = 'HTTP';

/** Kafka classes whose behavior is built in. */
const knownClass =
  /^org\.apache\.kafka\.common\.security\.(?:plain\.internals\.PlainServerCallbackHandler|scram\.internals\.ScramServerCallbackHandler|oauthbearer\.(?:secured\.)?(?:OAuthBearer(?:Validator|Login)CallbackHandler|(?:Default|Broker)JwtValidator))$/;

/** The SASL authentication of a node's client listeners and of its HTTP port. */
export class NodeAuthentication {
  readonly #configuration: Configuration;
  readonly #listeners: readonly ClientListener[];
  readonly #settings = new Map<string, SaslSettings>();
  readonly #undo: (() => unknown)[];
  readonly #open = new Map<string, ListenerAuthenticator>();
  #isOpen = false;

  private constructor(configuration: Configuration, listeners: readonly ClientListener[], undo: (() => unknown)[]) {
    this.#configuration = configuration;
    this.#listeners = listeners;
    this.#undo = undo;
  }

  /** Throws if a security setting cannot be honored (W12). Adds cleanup functions to `undo`. */
  static async read(
    configuration: Configuration,
    listeners: readonly ClientListener[],
    dependencies: Dependencies,
    undo: (() => unknown)[],
  ): Promise<NodeAuthentication> {
    const authenticator = new NodeAuthentication(configuration, listeners, undo);
    await authenticator.#read(dependencies);
    return authenticator;
  }

  /** Returns undefined for a listener without SASL. */
  at(listener: string): ListenerAuthenticator | undefined {
    invariant(this.#isOpen, 'authentication is set up before clients are served');
    return this.#open.get(listener);
  }

  /** The names of the PLAIN users that the listener has read from its JAAS configuration. */
  plainUsers(listener: string): string[] {
    return [...(this.#settings.get(listener)?.listed.keys() ?? [])];
  }

  /** Like `at`, for the gRPC connections of the listener. */
  grpcAt(listener: string): PortGuard | undefined {
    const authenticator = this.at(listener);
    return authenticator && grpcAuthentication(authenticator, systemRandom);
  }

  async #read(dependencies: Dependencies): Promise<void> {
    const configuration = this.#configuration;
    const saslListeners = this.#listeners.filter(({ protocol }) => hasSasl(protocol));
    for (const name of [...saslListeners.map(({ name }) => name), ...(hasOwnHttpSasl(configuration) ? [HTTP] : [])])
      this.#settings.set(name, await this.#settingsOf(name, dependencies));
    for (const listener of saslListeners)
      warnOfClearText(listener, this.#settings.get(listener.name)!, dependencies.logger);
    if (saslListeners.length > 0 && configuration['sasl.jaas.config'] !== null)
      dependencies.logger.warn(
        'sasl.jaas.config has no effect on a node; set listener.name.NAME.MECHANISM.sasl.jaas.config',
      );
  }

  /**
   * Starts to authenticate against the credentials in the node's metadata image. Returns the authenticator of the HTTP
   * port.
   */
  open(node: MoldauNode, ports: Ports, { authenticationTimeoutMs }: SecurityTimeouts = {}): HttpAuthenticator {
    const { loader, audit } = node;
    const credentials: ListenerAuthenticatorOptions['credentials'] = {
      get: (user, mechanism) => loader.image.credentials.get(user, mechanism),
      first: (mechanism) => loader.image.credentials.first(mechanism),
    };
    const create = (settings: SaslSettings) =>
      new ListenerAuthenticator({
        ...ports,
        ...settings,
        credentials,
        authenticationTimeoutMs,
        audit: (failure) => audit.authenticationFailed(failure),
      });
    const at = this.#open;
    for (const [name, settings] of this.#settings) at.set(name, create(settings));
    const forHttp = create(this.#settings.get(HTTP) ?? this.#inheritedSettings());
    const isRequired = httpRequiresAuthentication(this.#configuration, { clients: this.#listeners });
    if (isRequired)
      loader.listen((_image, delta) => {
        for (const authenticator of [...at.values(), forHttp]) authenticator.credentialsChanged(delta.credentials);
      });
    this.#isOpen = true;
    return new HttpAuthenticator(forHttp, isRequired);
  }

  async #settingsOf(listener: string, dependencies: Dependencies): Promise<SaslSettings> {
    const configuration = this.#configuration;
    const mechanisms = mechanismsOf(configuration, listener, dependencies.logger);
    for (const mechanism of mechanisms) rejectCustomClasses(configuration, listener, mechanism);
    const jaas = new Map(mechanisms.map((mechanism) => [mechanism, listenerJaas(configuration, listener, mechanism)]));
    const tlsOptions = jaas.get('OAUTHBEARER')?.tls ?? new Map();
    const tokens = mechanisms.includes('OAUTHBEARER')
      ? await (await import('./token-keys.ts')).openTokenValidator(configuration, listener, tlsOptions, dependencies)
      : undefined;
    if (tokens !== undefined) this.#undo.push(tokens.close);
    return {
      ...this.#limits(listener),
      mechanisms,
      listed: jaas.get('PLAIN')?.users ?? new Map(),
      validateToken: tokens?.validate,
    };
  }

  /**
   * The default for the HTTP port: it checks passwords like the first listener that accepts passwords, and tokens like
   * the first that accepts tokens. A node without client listeners uses the SCRAM users of the cluster.
   */
  #inheritedSettings(): SaslSettings {
    const all = [...this.#settings.values()];
    const passwords = all.find(({ mechanisms }) => mechanisms.some((name) => name !== 'OAUTHBEARER'));
    const { validateToken } = all.find(({ validateToken }) => validateToken !== undefined) ?? {};
    const scram: SaslMechanism[] = this.#listeners.length === 0 ? ['SCRAM-SHA-512', 'SCRAM-SHA-256'] : [];
    const { mechanisms = scram, listed = new Map() } = passwords ?? {};
    return { ...this.#limits(HTTP), mechanisms, listed, validateToken };
  }

  #limits(listener: string) {
    const configuration = this.#configuration;
    return {
      listener,
      reauthMs: (mechanism: string) => listenerSetting(configuration, 'connections.max.reauth.ms', listener, mechanism),
      failureDelayMs: configuration['connection.failed.authentication.delay.ms'],
      plainNeedsTls: listenerSetting(configuration, 'sasl.plain.requires.tls', listener),
      messageBytesMax: listenerSetting(configuration, 'sasl.server.max.receive.size', listener),
    };
  }
}

function mechanismsOf(configuration: Configuration, listener: string, logger: Logger): SaslMechanism[] {
  const name = listenerSettingName(configuration, 'sasl.enabled.mechanisms', listener);
  const named = listenerSetting(configuration, 'sasl.enabled.mechanisms', listener).map((word) => word.toUpperCase());
  const mechanisms = [...new Set(named)].flatMap((word) => saslMechanisms.find((known) => known === word) ?? []);
  const unknown = named.find((word) => word !== 'GSSAPI' && !mechanisms.includes(word as SaslMechanism));
  if (unknown !== undefined)
    throw new InvalidSecuritySetting(
      `${name} names the unsupported mechanism ${unknown}`,
      `use any of ${saslMechanisms.join(', ')}`,
    );
  if (mechanisms.length === 0)
    throw new InvalidSecuritySetting(
      `listener ${listener} requires SASL but has no supported mechanism (GSSAPI is not supported)`,
      `set ${name}=SCRAM-SHA-512`,
    );
  if (named.includes('GSSAPI'))
    logger.warn(`${name}: GSSAPI is not supported; ${listener} offers ${mechanisms.join(', ')}`);
  return mechanisms;
}

/** A custom class would decide which clients authenticate, so the node must not ignore it. */
function rejectCustomClasses(configuration: Configuration, listener: string, mechanism: string): void {
  const names = [
    'sasl.server.callback.handler.class',
    'sasl.login.callback.handler.class',
    'sasl.oauthbearer.jwt.validator.class',
  ] as const;
  for (const name of names) {
    const className = listenerSetting(configuration, name, listener, mechanism);
    if (className !== null && !knownClass.test(className))
      throw new InvalidSecuritySetting(
        `${listenerSettingName(configuration, name, listener, mechanism)} names ${className}, but Moldau cannot load Java classes`,
        'remove the setting; users come from the JAAS configuration, from `moldau users add` or from signed tokens',
      );
  }
}

function warnOfClearText({ name, protocol, host }: ClientListener, settings: SaslSettings, logger: Logger): void {
  if (hasTls(protocol) || /^(?:localhost|127\.[\d.]+|::1)$/.test(host)) return;
  const inClear = settings.mechanisms.filter(
    (one) => one === 'OAUTHBEARER' || (one === 'PLAIN' && !settings.plainNeedsTls),
  );
  if (inClear.length > 0)
    logger.warn(
      `listener ${name} accepts ${inClear.join(' and ')} without TLS, so an eavesdropper can steal the credentials; use SASL_SSL`,
    );
}
