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
import { asksWhoItIs, type ClientListener, hasOwnHttpLogins } from '../../listeners.ts';
import { grpcLogins } from '../../login/grpc-login.ts';
import { HttpLogins } from '../../login/http-logins.ts';
import type { MoldauNode } from '../../node.ts';
import { systemRandom } from '../process/random.ts';
import { listenerJaas } from './listener-jaas.ts';
import type { SecurityTimeouts } from './security-timeouts.ts';

/** The SASL settings of one listener. */
type Rules = Omit<ListenerAuthenticatorOptions, 'credentials' | 'audit' | keyof Ports>;

type World = Pick<Ports, 'clock' | 'timers' | 'logger'>;

const HTTP = 'HTTP';

/** Kafka classes whose behavior is built in. */
const knownClass =
  /^org\.apache\.kafka\.common\.security\.(?:plain\.internals\.PlainServerCallbackHandler|scram\.internals\.ScramServerCallbackHandler|oauthbearer\.(?:secured\.)?(?:OAuthBearer(?:Validator|Login)CallbackHandler|(?:Default|Broker)JwtValidator))$/;

/** The SASL authentication of a node's client listeners and of its HTTP port. */
export class NodeLogins {
  readonly #configuration: Configuration;
  readonly #listeners: readonly ClientListener[];
  readonly #rules = new Map<string, Rules>();
  readonly #undo: (() => unknown)[];
  readonly #open = new Map<string, ListenerAuthenticator>();
  #isOpen = false;

  private constructor(configuration: Configuration, listeners: readonly ClientListener[], undo: (() => unknown)[]) {
    this.#configuration = configuration;
    this.#listeners = listeners;
    this.#undo = undo;
  }

  /** Throws an InvalidSecuritySetting for settings that cannot be honoured (W12). `undo` learns how to close what is opened. */
  static async read(
    configuration: Configuration,
    listeners: readonly ClientListener[],
    world: World,
    undo: (() => unknown)[],
  ): Promise<NodeLogins> {
    const logins = new NodeLogins(configuration, listeners, undo);
    await logins.#read(world);
    return logins;
  }

  /** Returns undefined for a listener without SASL. */
  at(listener: string): ListenerAuthenticator | undefined {
    invariant(this.#isOpen, 'logins are opened before clients are served');
    return this.#open.get(listener);
  }

  /** Like `at`, for the gRPC connections of the listener. */
  guardAt(listener: string): PortGuard | undefined {
    const logins = this.at(listener);
    return logins && grpcLogins(logins, systemRandom);
  }

  async #read(world: World): Promise<void> {
    const configuration = this.#configuration;
    const asking = this.#listeners.filter(({ protocol }) => hasSasl(protocol));
    for (const name of [...asking.map(({ name }) => name), ...(hasOwnHttpLogins(configuration) ? [HTTP] : [])])
      this.#rules.set(name, await this.#rulesOf(name, world));
    for (const listener of asking) warnOfClearText(listener, this.#rules.get(listener.name)!, world.logger);
    if (asking.length > 0 && configuration['sasl.jaas.config'] !== null)
      world.logger.warn(
        'sasl.jaas.config changes nothing on a node: write listener.name.NAME.MECHANISM.sasl.jaas.config',
      );
  }

  /**
   * Starts to authenticate against the credentials in the node's metadata image. Returns the authenticator of the HTTP
   * port.
   */
  open(node: MoldauNode, ports: Ports, { loginMs }: SecurityTimeouts = {}): HttpLogins {
    const { loader, audit } = node;
    const credentials: ListenerAuthenticatorOptions['credentials'] = {
      get: (user, mechanism) => loader.image.credentials.get(user, mechanism),
      first: (mechanism) => loader.image.credentials.first(mechanism),
    };
    const made = (rules: Rules) =>
      new ListenerAuthenticator({
        ...ports,
        ...rules,
        credentials,
        loginMs,
        audit: (refused) => audit.authenticationFailed(refused),
      });
    const at = this.#open;
    for (const [name, rules] of this.#rules) at.set(name, made(rules));
    const ofHttp = made(this.#rules.get(HTTP) ?? this.#borrowedRules());
    const isRequired = asksWhoItIs(this.#configuration, { clients: this.#listeners });
    if (isRequired)
      loader.listen((_image, delta) => {
        for (const logins of [...at.values(), ofHttp]) logins.credentialsChanged(delta.credentials);
      });
    this.#isOpen = true;
    return new HttpLogins(ofHttp, isRequired);
  }

  async #rulesOf(listener: string, world: World): Promise<Rules> {
    const configuration = this.#configuration;
    const mechanisms = mechanismsOf(configuration, listener, world.logger);
    for (const mechanism of mechanisms) refuseForeignClasses(configuration, listener, mechanism);
    const jaas = new Map(mechanisms.map((mechanism) => [mechanism, listenerJaas(configuration, listener, mechanism)]));
    const tlsOptions = jaas.get('OAUTHBEARER')?.tls ?? new Map();
    const tokens = mechanisms.includes('OAUTHBEARER')
      ? await (await import('./token-keys.ts')).openTokenJudge(configuration, listener, tlsOptions, world)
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
  #borrowedRules(): Rules {
    const all = [...this.#rules.values()];
    const passwords = all.find(({ mechanisms }) => mechanisms.some((name) => name !== 'OAUTHBEARER'));
    const { validateToken } = all.find(({ validateToken }) => validateToken !== undefined) ?? {};
    const ofCluster: SaslMechanism[] = this.#listeners.length === 0 ? ['SCRAM-SHA-512', 'SCRAM-SHA-256'] : [];
    const { mechanisms = ofCluster, listed = new Map() } = passwords ?? {};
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
    throw new InvalidSecuritySetting(`${name} names ${unknown}`, `there are ${saslMechanisms.join(', ')}`);
  if (mechanisms.length === 0)
    throw new InvalidSecuritySetting(
      `listener ${listener} wants a login, and has no mechanism for it (there is no GSSAPI)`,
      `set ${name}=SCRAM-SHA-512`,
    );
  if (named.includes('GSSAPI')) logger.warn(`${name}: there is no GSSAPI; ${listener} offers ${mechanisms.join(', ')}`);
  return mechanisms;
}

/** A custom class would decide which clients authenticate, so the node must not ignore it. */
function refuseForeignClasses(configuration: Configuration, listener: string, mechanism: string): void {
  const names = [
    'sasl.server.callback.handler.class',
    'sasl.login.callback.handler.class',
    'sasl.oauthbearer.jwt.validator.class',
  ] as const;
  for (const name of names) {
    const className = listenerSetting(configuration, name, listener, mechanism);
    if (className !== null && !knownClass.test(className))
      throw new InvalidSecuritySetting(
        `${listenerSettingName(configuration, name, listener, mechanism)} names ${className}, and no class can be loaded`,
        'take it out: users come from the JAAS text, from `moldau users add` or from signed tokens',
      );
  }
}

function warnOfClearText({ name, protocol, host }: ClientListener, rules: Rules, logger: Logger): void {
  if (hasTls(protocol) || /^(?:localhost|127\.[\d.]+|::1)$/.test(host)) return;
  const inClear = rules.mechanisms.filter((one) => one === 'OAUTHBEARER' || (one === 'PLAIN' && !rules.plainNeedsTls));
  if (inClear.length > 0)
    logger.warn(
      `listener ${name} takes ${inClear.join(' and ')} without TLS: whoever reads along can log in; use SASL_SSL`,
    );
}
