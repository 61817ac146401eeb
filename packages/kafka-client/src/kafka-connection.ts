import { Errors, within } from '@moldau/core';
import { type ApiName, apis, type RequestInputOf, type ResponseOf } from '@moldau/kafka-protocol';
import { authenticate, type Login, loginsOf } from './authenticate.ts';
import { brokerError, KafkaClientError } from './kafka-client-error.ts';
import { RequestChannel } from './request-channel.ts';
import {
  DEFAULT_REQUEST_TIMEOUT_MS,
  DEFAULT_SETUP_TIMEOUT_MS,
  type KafkaClientPorts,
  type KafkaClientSettings,
} from './settings.ts';

/** A request, or a function that builds it for the negotiated version. */
export type RequestFor<Name extends ApiName> = RequestInputOf<Name> | ((version: number) => RequestInputOf<Name>);

export interface RequestOptions {
  readonly minVersion?: number;
  readonly maxVersion?: number;
  /** Replaces the client's request timeout. */
  readonly timeoutMs?: number;
  /** Replaces the client's id in the request header. Brokers apply quotas by it. */
  readonly clientId?: string | undefined;
  /** For a Produce request with `acks=0`. It resolves to undefined when the connection can take more. */
  readonly hasNoResponse?: boolean;
  /**
   * Writes the request's batches without copying them. The caller must not reuse their memory unless the response has
   * arrived, because a socket may still hold them after a failure.
   */
  readonly sharesRecords?: boolean;
}

/** The first version that names the client's software. Later ones add nothing that this client needs. */
const API_VERSIONS_VERSION = 3;
/**
 * Older versions are never used: Metadata could not forbid the creation of topics, and SaslHandshake would be followed
 * by raw tokens.
 */
const oldestVersions: { readonly [Name in ApiName]?: number } = { metadata: 4, saslHandshake: 1 };
/** The part of a SASL session's lifetime after which the next request first authenticates again. */
const SESSION_PART = 0.8;

/** One connection to one broker. It never reconnects: once it has closed, every request fails with the same cause. */
export class KafkaConnection {
  readonly #ports: KafkaClientPorts;
  readonly #settings: KafkaClientSettings;
  readonly #channel: RequestChannel;
  readonly #newLogin: (() => Login | Promise<Login>) | undefined;
  #versions = new Map<number, { readonly minVersion: number; readonly maxVersion: number }>();
  #reauthenticateAt = Number.POSITIVE_INFINITY;
  #reauthentication: Promise<void> | undefined;

  /** Starts to connect. Use `KafkaClient.connect`, which also calls `setUp`. */
  constructor(ports: KafkaClientPorts, settings: KafkaClientSettings, address: string) {
    this.#ports = ports;
    this.#settings = settings;
    this.#channel = new RequestChannel(ports, settings, address);
    this.#newLogin = loginsOf(settings, address, ports.random);
  }

  get address(): string {
    return this.#channel.address;
  }

  get isOpen(): boolean {
    return this.#channel.isOpen;
  }

  /** Resolves with the cause when the connection has ended. */
  get closed(): Promise<KafkaClientError> {
    return this.#channel.closed;
  }

  /**
   * Lets the pool reuse the memory of a response, whose buffers the caller must not read again. A response that is never
   * recycled is left to the garbage collector.
   */
  recycle(response: object): void {
    this.#channel.recycle(response);
  }

  /** Negotiates versions and authenticates. Returns the id of the broker's cluster. */
  async setUp(): Promise<string | null> {
    try {
      return await this.#setUp();
    } catch (error) {
      if ((error as KafkaClientError).kind !== 'disconnected' || !this.#channel.hasPartialResponse) throw error;
      const hint = "check the broker's log, and any proxy in between";
      throw new KafkaClientError(
        'malformed',
        `${this.address} closed the connection in the middle of a response; ${hint}`,
      );
    }
  }

  async #setUp(): Promise<string | null> {
    const usesSasl = this.#newLogin !== undefined;
    await this.#negotiateVersions();
    if (!this.#versions.has(apis.metadata.key) && this.#versions.has(apis.describeQuorum.key))
      throw new KafkaClientError('unsupported', `${this.address} is a controller listener; connect to a broker's`);
    if (usesSasl) await this.#authenticate(false);
    try {
      return (await this.#send('metadata', { topics: [] }, { timeoutMs: this.#setupTimeoutMs })).clusterId;
    } catch (error) {
      if (usesSasl || (error as KafkaClientError).kind !== 'disconnected') throw error;
      const hint = 'it may require SASL: set security.protocol, sasl.mechanism and sasl.jaas.config';
      const explained = new KafkaClientError('disconnected', `${(error as Error).message}; ${hint}`);
      explained.suggestsSasl = true;
      throw explained;
    }
  }

  /** Returns the highest version of an API that both sides support, or undefined if there is none. */
  versionOf(name: ApiName, maxVersion = Number.POSITIVE_INFINITY): number | undefined {
    const { key, versions } = apis[name];
    const offered = this.#versions.get(key);
    if (offered === undefined) return undefined;
    const version = Math.min(versions.max, offered.maxVersion, maxVersion);
    return version >= Math.max(versions.min, offered.minVersion, oldestVersions[name] ?? 0) ? version : undefined;
  }

  /** Sends a request once. The caller checks the error codes in the response, and owns its buffers. */
  request<Name extends ApiName>(
    name: Name,
    request: RequestFor<Name>,
    options: RequestOptions = {},
  ): Promise<ResponseOf<Name>> {
    if (this.#ports.clock.now() >= this.#reauthenticateAt) this.#reauthentication ??= this.#reauthenticate();
    const send = () => this.#send(name, request, options);
    return this.#reauthentication?.then(send) ?? send();
  }

  close(): void {
    this.#channel.close(new KafkaClientError('closed', `the client closed its connection to ${this.address}`));
  }

  async #send<Name extends ApiName>(
    name: Name,
    request: RequestFor<Name>,
    { minVersion = 0, maxVersion, timeoutMs, ...options }: RequestOptions,
  ): Promise<ResponseOf<Name>> {
    const api = apis[name];
    const version = this.versionOf(name, maxVersion);
    if (version === undefined || version < minVersion) {
      const offered = this.#versions.get(api.key);
      const what = offered ? `only versions ${offered.minVersion} to ${offered.maxVersion}` : 'no version';
      throw new KafkaClientError(
        'unsupported',
        `${this.address} supports ${what} of ${api.name}, which this client cannot use; it needs a broker of Kafka 2.0 or later`,
      );
    }
    const given = typeof request === 'function' ? request(version) : request;
    // By default a Metadata request creates the topics that it names.
    const body = name === 'metadata' ? { ...given, allowAutoTopicCreation: false } : given;
    const waitMs = timeoutMs ?? this.#settings.requestTimeoutMs ?? DEFAULT_REQUEST_TIMEOUT_MS;
    return (await this.#channel.send(api, version, body, waitMs, options)) as ResponseOf<Name>;
  }

  async #negotiateVersions(): Promise<void> {
    const request = { clientSoftwareName: 'moldau-kafka-client', clientSoftwareVersion: '1' };
    const send = (version: number) =>
      this.#channel.send(apis.apiVersions, version, request, this.#setupTimeoutMs) as Promise<
        ResponseOf<'apiVersions'>
      >;
    let response = await send(API_VERSIONS_VERSION);
    if (response.errorCode === Errors.UNSUPPORTED_VERSION) response = await send(0);
    if (response.errorCode !== Errors.NONE) throw brokerError(response.errorCode, `ApiVersions of ${this.address}`);
    this.#versions = new Map(response.apiKeys.map((offered) => [offered.apiKey, offered]));
  }

  async #authenticate(isRenewal: boolean): Promise<void> {
    const { clock } = this.#ports;
    const login = await this.#obtainLogin();
    // The first request of a re-authentication may wait behind others, but its timeout does not run meanwhile.
    const options = { timeoutMs: this.#setupTimeoutMs };
    const lifetimeMs = await authenticate(
      (api, body) => this.#send(api, body, options),
      this.address,
      login,
      isRenewal,
    );
    this.#reauthenticateAt = lifetimeMs > 0 ? clock.now() + lifetimeMs * SESSION_PART : Number.POSITIVE_INFINITY;
  }

  /** The application's function for tokens may never return. */
  async #obtainLogin(): Promise<Login> {
    const login = this.#newLogin!();
    if (!(login instanceof Promise)) return login;
    const ended = this.closed.then((cause) => Promise.reject(cause));
    const obtained = await within(this.#ports, this.#setupTimeoutMs, Promise.race([login, ended]));
    if (obtained !== undefined) return obtained;
    throw new KafkaClientError('unreachable', `cannot obtain credentials within ${this.#setupTimeoutMs} ms`);
  }

  /** Never rejects. A failure closes the connection, so the requests that wait for it fail with its cause. */
  async #reauthenticate(): Promise<void> {
    try {
      await this.#authenticate(true);
    } catch (error) {
      this.#channel.close(error as KafkaClientError);
    }
    this.#reauthentication = undefined;
  }

  get #setupTimeoutMs(): number {
    return this.#settings.connectionSetupTimeoutMs ?? DEFAULT_SETUP_TIMEOUT_MS;
  }
}
